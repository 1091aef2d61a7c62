package dev.vt.eventlog;

/** The event types that change how the log itself keeps time. */
public final class ClockEvents {
    /** Expired side records are retained until the time in the payload's {@code hold_until}. */
    public static final String JUMPED = "clock.jumped";

    /** Expired side records are removed again. */
    public static final String CONFIRMED = "clock.confirmed";

    /** As the first event of a batch, sets the log's time back to the batch's. Nothing else decreases it. */
    public static final String REWOUND = "clock.rewound";

    private ClockEvents() {}
}
