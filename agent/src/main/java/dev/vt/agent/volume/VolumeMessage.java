package dev.vt.agent.volume;

import dev.vt.agent.diskjob.JobResult;
import dev.vt.agent.pool.StagedDevice;
import dev.vt.agent.volume.VolumeRecord.Status;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.runtime.HostVolumes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A message to a volume's actor. */
sealed interface VolumeMessage {
    /**
     * Sets the desired state.
     *
     * @param jobs the plan's jobs for this volume
     */
    record Desire(PlannedVolume volume, List<VolumeJob> jobs) implements VolumeMessage {}

    /**
     * Attaches the volume to an instance.
     *
     * @param host present if the host will mount the volume
     * @param answer completed with the device's path, or with {@link AttachRefused}
     */
    record Attach(
            String instanceId, WorkloadSpec.Mount mount, Optional<HostVolumes> host, CompletableFuture<Path> answer)
            implements VolumeMessage {}

    /**
     * Reports a change of the attached instance.
     *
     * @param status {@code IN_USE}, {@code DETACHING}, or {@code AVAILABLE} once the VM is confirmed to have exited
     */
    record Holder(String instanceId, Status status) implements VolumeMessage {}

    /**
     * Replaces the device if it was never mounted.
     *
     * @param device null only to ask
     */
    record Fill(@Nullable StagedDevice device, CompletableFuture<Found> answer) implements VolumeMessage {
        enum Found {
            BLANK,
            USED,
            BUSY
        }
    }

    record ConversionEnded(VolumeConversion.Ended end) implements VolumeMessage {}

    record JobEnded(String jobId, JobResult end) implements VolumeMessage {}

    /** The plan omits the volume. Its data is left untouched, and only finished state is cleaned up. */
    record Unnamed() implements VolumeMessage {}

    record StatusAcknowledged(Status status) implements VolumeMessage {}

    record JobAcknowledged(String jobId, JobResult end) implements VolumeMessage {}
}
