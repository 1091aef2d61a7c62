package dev.vt.control.compute.placement;

import dev.vt.api.node.WorkloadSpec;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.InstanceStatus;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of an instance. */
sealed interface InstanceEvent {
    /**
     * The instance was assigned to a node.
     *
     * @param overheadBytes memory reserved for the driver in addition to the memory limit
     * @param mounts its volumes, by ascending volume id
     * @param task null if the instance belongs to the group of its process type
     */
    record Allocated(
            String processType,
            String nodeId,
            String driver,
            String releaseId,
            @Nullable String secretsVersionId,
            @Nullable String deployId,
            String groupSpecHash,
            String overlayIpv6,
            long cpuMillis,
            long memoryBytes,
            long overheadBytes,
            long diskBytes,
            List<WorkloadSpec.Mount> mounts,
            @Nullable OfTask task)
            implements InstanceEvent {
        public Allocated {
            mounts = List.copyOf(mounts);
        }
    }

    /**
     * The task that an instance runs.
     *
     * @param envName selects the manifest's overrides
     */
    record OfTask(String id, String envName) {}

    /**
     * The instance was told to drain or stop.
     *
     * @param drainGraceSeconds set only for draining
     */
    record DesiredStateChanged(
            DesiredState desired, @Nullable Integer drainGraceSeconds, String reasonCode) implements InstanceEvent {}

    /**
     * The node reported a new status.
     *
     * @param bootId empty until the first boot
     */
    record StatusChanged(
            InstanceStatus status,
            @Nullable String reasonCode,
            @Nullable String detail,
            String bootId,
            int restartCount,
            @Nullable Integer exitCode,
            Instant reportedAt)
            implements InstanceEvent {}
}
