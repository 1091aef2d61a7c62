package dev.vt.control.compute.usage;

import java.time.Duration;
import java.time.Instant;

/** A period of history and its resolution. */
enum UsageWindow {
    QUARTER_HOUR("15m", Duration.ofMinutes(15), Duration.ofSeconds(15)),
    HOUR("1h", Duration.ofHours(1), Duration.ofMinutes(1)),
    SIX_HOURS("6h", Duration.ofHours(6), Duration.ofMinutes(5));

    /** The value of the {@code window} parameter. */
    final String parameter;

    final Duration length;
    final long stepSeconds;
    final int steps;

    UsageWindow(String parameter, Duration length, Duration step) {
        this.parameter = parameter;
        this.length = length;
        this.stepSeconds = step.toSeconds();
        this.steps = Math.toIntExact(length.dividedBy(step));
    }

    /** Returns the number of the step that contains this time, counted from the epoch. */
    long stepAt(Instant time) {
        return Math.floorDiv(time.getEpochSecond(), stepSeconds);
    }

    Instant startOf(long step) {
        return Instant.ofEpochSecond(step * stepSeconds);
    }
}
