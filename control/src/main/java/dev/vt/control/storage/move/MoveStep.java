package dev.vt.control.storage.move;

import java.util.Locale;

/** The steps of a move, in order. From {@link #STOPPING} to {@link #RESTORING} no instance runs with the volume. */
enum MoveStep {
    /** A first backup runs while the process is up, so that the second one holds only later changes. */
    COPYING,
    /** The process has been told to stop. */
    STOPPING,
    /** The final backup runs, which is then restored on the target node. */
    SAVING,
    RESTORING,
    /** The new volume has replaced the old one, and the process is starting. */
    STARTING;

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException if the word is not a step */
    static MoveStep of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
