/**
 * Protects the cluster from wrong clocks. {@link GuardedClock} ignores a jump while the server runs. {@link ClockMonitor}
 * records a jump that reaches the log, and {@link RetentionTime} then holds deletions.
 *
 * <pre>
 * trusted ─► clock.jumped ─► held ─► clock.confirmed, or the hold expires ─► trusted
 * held, or the log is ahead ─► clock.rewound ─► trusted
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> no stored event is changed; only views are corrected.
 */
@NullMarked
package dev.vt.control.cluster.time;

import org.jspecify.annotations.NullMarked;
