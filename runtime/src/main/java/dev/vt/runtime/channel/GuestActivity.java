package dev.vt.runtime.channel;

import java.util.Arrays;

/** What a guest's init reports as the reason to stay awake. */
public enum GuestActivity {
    IDLE,
    /** A connection from another machine is open. */
    CONNECTION,
    /** An exec session or a forwarded connection is open. */
    SESSION,
    KEEP_AWAKE_FILE,
    /** The init is too old to report its activity. */
    UNKNOWN;

    static GuestActivity of(String word) {
        return Arrays.stream(values())
                .filter(each -> each.name().equalsIgnoreCase(word))
                .findFirst()
                .orElse(UNKNOWN);
    }
}
