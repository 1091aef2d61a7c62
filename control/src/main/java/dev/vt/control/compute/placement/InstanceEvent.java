package dev.vt.control.compute.placement;

import dev.vt.api.node.WorkloadSpec;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.InstanceStatus;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What happened to an instance (state.md §3). */
sealed interface InstanceEvent {
    /**
     * @param overheadBytes memory beside the cap, for the driver
     * @param mounts its volumes, by ascending volume id
     * @param task null: the instance belongs to the group of its process type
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

    /** @param envName selects the manifest's overrides */
    record OfTask(String id, String envName) {}

    /** @param drainGraceSeconds only with draining */
    record DesiredStateChanged(
            DesiredState desired, @Nullable Integer drainGraceSeconds, String reasonCode) implements InstanceEvent {}

    /** @param bootId empty while nothing has booted */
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
