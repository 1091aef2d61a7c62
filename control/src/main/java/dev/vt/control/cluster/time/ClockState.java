package dev.vt.control.cluster.time;

import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.apply.LogHead;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * What the log records about time.
 *
 * @param hold present while a jump is unconfirmed
 * @param rewound the sum of all steps back
 */
public record ClockState(int version, Instant logTime, Optional<Hold> hold, Duration rewound) {
    /** The leader appends at least hourly, so a longer gap is an outage or a wrong clock. */
    private static final Duration MAX_GAP = Duration.ofDays(1);

    private static final Duration MAX_SKEW = Duration.ofMinutes(5);

    /** Until {@code until}, retention acts as if it were still {@code from}. */
    public record Hold(Instant from, Instant until) {}

    static ClockState read(Handle handle) {
        Instant logTime = LogHead.read(handle).logTime();
        return handle.select("SELECT * FROM cluster_clock")
                .map((row, _) -> {
                    Instant until = AggregateRow.nullableInstant(row, "hold_until");
                    Optional<Hold> hold = until != null && logTime.isBefore(until)
                            ? Optional.of(new Hold(AggregateRow.instant(row, "hold_from"), until))
                            : Optional.empty();
                    return new ClockState(
                            row.getInt("version"), logTime, hold, Duration.ofMillis(row.getLong("rewound_ms")));
                })
                .findOne()
                .orElse(new ClockState(0, logTime, Optional.empty(), Duration.ZERO));
    }

    public boolean isAheadOf(Instant now) {
        return isPostdated(logTime, now);
    }

    /** Whether the time of something that has happened was taken from a clock that was ahead. */
    public static boolean isPostdated(Instant time, Instant now) {
        return time.isAfter(now.plus(MAX_SKEW));
    }

    boolean isFarBehind(Instant now) {
        return !logTime.equals(Instant.EPOCH) && isJump(logTime, now);
    }

    /** Whether a clock has gone back into the period that an unconfirmed jump skipped. */
    boolean isJumpUndoneAt(Instant now) {
        return hold.isPresent() && !now.isBefore(hold.get().from()) && logTime.isAfter(now.plus(MAX_GAP.dividedBy(2)));
    }

    Instant lastTrusted() {
        return hold.map(Hold::from).orElse(logTime);
    }

    static boolean isJump(Instant from, Instant to) {
        return to.isAfter(from.plus(MAX_GAP));
    }
}
