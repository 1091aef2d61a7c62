package dev.vt.control.compute.task;

import java.util.Locale;

/** Why a task exists. */
public enum TaskKind {
    /** The release command of a deploy. */
    RELEASE,
    /** A command that a user gave. */
    RUN,
    /** The own command of a scheduled process, started by its schedule or by hand. */
    SCHEDULED;

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    static TaskKind of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
