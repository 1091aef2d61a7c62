package dev.vt.scheduler.view;

import java.util.Locale;

/** The administrative state of a node. */
public enum NodeState {
    /** Enrolled but not yet activated. */
    ENROLLED,
    ACTIVE,
    /** Existing work is evicted. */
    DRAINING,
    DISABLED,
    /** Final. */
    REVOKED;

    /** @throws IllegalArgumentException if the value is not a state */
    public static NodeState of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
