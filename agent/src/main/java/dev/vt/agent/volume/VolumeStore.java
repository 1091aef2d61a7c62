package dev.vt.agent.volume;

import dev.vt.agent.state.StateFiles;
import dev.vt.kernel.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/**
 * Reads and writes the state files of volumes and their jobs. Only a volume's actor writes its files.
 *
 * @param volumes the directory of volume files
 * @param jobs the directory of job files
 */
public record VolumeStore(Path volumes, Path jobs) {
    /** @param parent {@code objects/} in the agent's data directory */
    public static VolumeStore below(Path parent) {
        VolumeStore files = new VolumeStore(parent.resolve("volume"), parent.resolve("job"));
        StateFiles.makeDirectory(files.volumes());
        StateFiles.makeDirectory(files.jobs());
        return files;
    }

    void save(VolumeRecord record) {
        StateFiles.write(volumes.resolve(record.id() + ".json"), Json.bytes(record));
    }

    void save(JobRecord record) {
        StateFiles.write(jobs.resolve(record.id() + ".json"), Json.bytes(record));
    }

    void deleteVolume(String volumeId) {
        StateFiles.delete(volumes.resolve(volumeId + ".json"));
    }

    void deleteJob(String jobId) {
        StateFiles.delete(jobs.resolve(jobId + ".json"));
    }

    /**
     * Loads the readable records. A volume with an unreadable file is unknown until a plan contains it; its device and
     * lock are untouched.
     *
     * @param isHere tests whether a volume has a device; if not, its unreadable file is a leftover of a killed agent
     *     and is deleted
     */
    List<VolumeRecord> loadVolumes(Predicate<String> isHere) {
        StateFiles.Found<VolumeRecord> found = StateFiles.readAll(volumes, VolumeRecord.class);
        found.unreadable().stream().filter(isHere.negate()).forEach(this::deleteVolume);
        return found.records();
    }

    List<JobRecord> loadJobs() {
        StateFiles.Found<JobRecord> found = StateFiles.readAll(jobs, JobRecord.class);
        // A job that is still in the plan runs again, and nothing else depends on its file.
        found.unreadable().forEach(this::deleteJob);
        return found.records();
    }
}
