package dev.vt.scheduler.view;

import java.util.Locale;

/** The status of an instance, as its node last reported it. */
public enum InstanceStatus {
    /** Nothing reported yet. */
    ALLOCATED,
    BOOTING,
    READY,
    DRAINING,
    STOPPED,
    FAILED;

    /** Returns the value used in event payloads. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException if the value is not a status */
    public static InstanceStatus of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
