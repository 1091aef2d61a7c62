package dev.vt.control.storage.move;

import java.util.Locale;

/** Whether a move goes on, and how it ended. */
enum MoveStatus {
    RUNNING,
    SUCCEEDED,
    FAILED,
    CANCELLED;

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException for a word that is no status */
    static MoveStatus of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
