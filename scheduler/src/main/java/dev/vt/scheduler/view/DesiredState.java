package dev.vt.scheduler.view;

import java.util.Locale;

/** The desired state of an instance. It only moves down this list; {@code STOPPED} is final. */
public enum DesiredState {
    RUNNING,
    DRAINING,
    STOPPED;

    /** Returns the value used in event payloads. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException if the value is not a desired state */
    public static DesiredState of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
