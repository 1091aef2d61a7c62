package dev.vt.control.storage.move;

import java.util.Locale;

/** Whether a move is running, or how it ended. */
enum MoveStatus {
    RUNNING,
    SUCCEEDED,
    FAILED,
    CANCELLED;

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException if the word is not a status */
    static MoveStatus of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
