package dev.vt.scheduler.deploy;

import dev.vt.scheduler.view.InstanceStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An instance of a group's desired specification, with its node's latest report.
 *
 * @param reason reported by the node, or empty; the reason of an exit remains during the next boot
 * @param detail of the reason, or empty
 * @param restarts boots after the first
 * @param firstReadyAt null if it was never ready
 * @param replacedAt when the scheduler replaced it as failed; null while it should run
 */
public record InstanceStart(
        String id,
        InstanceStatus status,
        String reason,
        String detail,
        int restarts,
        @Nullable Integer exitCode,
        Instant allocatedAt,
        Instant statusSince,
        @Nullable Instant firstReadyAt,
        @Nullable Instant replacedAt) {}
