package dev.vt.scheduler.view;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An instance as recorded in the log.
 *
 * @param specHash the group's hash when it was allocated
 * @param reserved its resources including overhead, which stay reserved until it is reported stopped
 * @param desiredSince when the desired state was set; for running, the time of allocation
 * @param desiredReason why it is draining or stopped
 * @param statusReason the reason in the latest report
 * @param allocatedAt log time
 * @param firstReadyAt null if it was never ready
 * @param readySince null if it is not ready now
 * @param drainGraceSeconds the grace period set when it was told to drain
 * @param exitedWithError its node reported it stopped with an exit code other than 0
 */
public record InstanceView(
        String id,
        String nodeId,
        String specHash,
        Resources reserved,
        List<String> volumeIds,
        DesiredState desired,
        Instant desiredSince,
        @Nullable String desiredReason,
        InstanceStatus status,
        @Nullable String statusReason,
        Instant allocatedAt,
        @Nullable Instant firstReadyAt,
        @Nullable Instant readySince,
        int drainGraceSeconds,
        boolean exitedWithError) {
    public InstanceView {
        volumeIds = List.copyOf(volumeIds);
    }

    /** Whether it is neither reported stopped nor told to stop. */
    public boolean live() {
        return status != InstanceStatus.STOPPED && desired != DesiredState.STOPPED;
    }
}
