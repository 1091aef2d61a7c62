package dev.vt.agent.volume;

import dev.vt.api.node.VolumeJob;
import java.util.concurrent.Semaphore;

/**
 * The limits on concurrent volume jobs on a node.
 *
 * @param backups shared by backups and restores, because both saturate the node's uplink
 * @param conversions one, so that each finds the free space that it has checked
 */
record JobLimits(Semaphore snapshots, Semaphore backups, Semaphore conversions) {
    static JobLimits standard() {
        return new JobLimits(new Semaphore(2, true), new Semaphore(2, true), new Semaphore(1, true));
    }

    Semaphore of(VolumeJob.Kind kind) {
        return switch (kind) {
            case SNAPSHOT -> snapshots;
            case BACKUP, RESTORE -> backups;
        };
    }
}
