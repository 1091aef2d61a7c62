package dev.vt.control.cluster.time;

import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;

/** Decides when deletions are held and when the log's time is set back. Pure. */
final class ClockDecider {
    private static final Duration MAX_HOLD = Duration.ofDays(7);

    private ClockDecider() {}

    /** Returns what the leader records without an operator. */
    static List<ClockEvent> observe(ClockState state, Instant now) {
        Instant trusted = state.lastTrusted();
        if (state.isJumpUndoneAt(now)) {
            ClockEvent rewound = new ClockEvent.Rewound(state.logTime());
            return ClockState.isJump(trusted, now) ? List.of(rewound, jumped(trusted, now)) : List.of(rewound);
        }
        return state.isFarBehind(now) ? List.of(jumped(trusted, now)) : List.of();
    }

    /** Returns the effect of an operator's confirmation that it is {@code now}. */
    static List<ClockEvent> confirm(ClockState state, Instant now) {
        if (state.isAheadOf(now)) {
            return List.of(new ClockEvent.Rewound(state.logTime()));
        }
        return state.hold().isPresent() ? List.of(new ClockEvent.Confirmed()) : List.of();
    }

    /**
     * A clock that is behind looks like a log that is ahead. Going back into an earlier month reopens its statements, so
     * that requires a gap between events that explains the difference.
     *
     * @param largestGap the longest time between two consecutive events of which the second is after {@code now}
     */
    static boolean mayRewind(Instant lastEvent, Duration largestGap, Instant now) {
        return !month(lastEvent).isAfter(month(now))
                || !now.plus(largestGap.multipliedBy(2)).isBefore(lastEvent);
    }

    private static YearMonth month(Instant time) {
        return YearMonth.from(time.atOffset(ZoneOffset.UTC));
    }

    private static ClockEvent jumped(Instant from, Instant now) {
        Duration gap = Duration.between(from, now);
        return new ClockEvent.Jumped(from, now.plus(gap.compareTo(MAX_HOLD) < 0 ? gap : MAX_HOLD));
    }
}
