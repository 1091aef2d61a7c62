package dev.vt.agent.volume;

import dev.vt.agent.actor.Timeline;
import dev.vt.agent.backup.BackupEngine;
import dev.vt.agent.backup.Repository;
import dev.vt.agent.pool.FileSystemTools;
import dev.vt.agent.pool.Pool;
import java.util.Map;
import java.util.Optional;

/**
 * What volumes need from their node. Every part may be called from any thread.
 *
 * @param pools by name
 */
public record VolumeServices(
        Map<String, Pool> pools,
        FileSystemTools tools,
        BackupEngine backups,
        Credentials credentials,
        Guests guests,
        Outbox outbox,
        ObjectFiles files,
        Timeline timeline) {
    public VolumeServices {
        pools = Map.copyOf(pools);
    }

    /** Keys and stores of jobs. */
    @FunctionalInterface
    public interface Credentials {
        /**
         * Asks the servers, and waits some minutes for those that are not reached.
         *
         * @param path of the repository within the store
         * @return empty if none of them gives it
         */
        Optional<Repository> forJob(String jobId, String path) throws InterruptedException;
    }

    /** Takes statuses to servers; resends until one acknowledged. */
    public interface Outbox {
        /** @param onAcknowledged called once when a server has stored this status or a newer one of the volume */
        void report(VolumeReport report, Runnable onAcknowledged);

        /** @param onAcknowledged called once when a server has stored this status or a newer one of the job */
        void report(JobReport report, Runnable onAcknowledged);
    }

    Optional<Pool> pool(String name) {
        return Optional.ofNullable(pools.get(name));
    }
}
