package dev.vt.control.cluster.config.section;

import dev.vt.control.cluster.config.section.Key.Unit;
import java.time.Duration;

/**
 * Retention periods.
 *
 * @param idempotency how long responses to idempotency keys are retained
 * @param workloadLogs the initial log retention of a new environment
 * @param deletedBackups how long the backups of a deleted volume or VM are retained
 * @param credentials how long tokens, sessions and enrollment tokens are retained after they expire
 * @param history how long stopped instances, ended exec sessions, resolved alerts, and finished operations on VMs and volumes are
 *     retained
 */
public record RetentionSection(
        @Key(value = 24, min = 24, max = 168, unit = Unit.HOURS)
        Duration idempotency,

        @Key(value = 7, min = 1, max = 30, unit = Unit.DAYS) Duration workloadLogs,

        @Key(value = 7, max = 365, unit = Unit.DAYS) Duration deletedBackups,

        @Key(value = 30, min = 1, max = 365, unit = Unit.DAYS)
        Duration credentials,

        @Key(value = 30, min = 2, max = 3650, unit = Unit.DAYS)
        Duration history) {}
