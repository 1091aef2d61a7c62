package dev.vt.control.storage.move;

import java.util.Locale;

/** What a move does, in this order. From {@link #STOPPING} to {@link #RESTORING} no instance runs with the volume. */
enum MoveStep {
    /** A first backup, while the process runs: the second one has only what changed since. */
    COPYING,
    /** The process has been told to stop. */
    STOPPING,
    /** The backup that goes to the other node. */
    SAVING,
    RESTORING,
    /** The new volume is in the old one's place, and the process starts with it. */
    STARTING;

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException for a word that is no step */
    static MoveStep of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
