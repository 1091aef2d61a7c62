package dev.vt.control.compute.instance;

import dev.vt.scheduler.view.InstanceStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A node's status report for one instance ({@code InstanceStatus} in node.proto).
 *
 * @param reasonCode an empty string becomes null
 * @param detail truncated to 512 characters when stored; an empty string becomes null
 * @param bootId empty until the first boot
 */
public record InstanceReport(
        String instanceId,
        InstanceStatus status,
        @Nullable String reasonCode,
        @Nullable String detail,
        String bootId,
        int restartCount,
        @Nullable Integer exitCode,
        Instant reportedAt) {
    public InstanceReport {
        reasonCode = reasonCode == null || reasonCode.isEmpty() ? null : reasonCode;
        detail = detail == null || detail.isEmpty() ? null : detail;
    }
}
