package dev.vt.scheduler.view;

import java.util.Locale;

/** The observed health of a node. */
public enum NodeHealth {
    ONLINE,
    /** No heartbeat for 15 s. */
    SUSPECT,
    /** The agent raised an alarm. */
    DEGRADED,
    /** No heartbeat for 60 s, confirmed by a second signal. */
    OFFLINE;

    /** @throws IllegalArgumentException if the value is not a health */
    public static NodeHealth of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
