package dev.vt.eventlog.raft;

import org.jspecify.annotations.Nullable;

/** Thrown for a Raft entry that this version cannot decode. Apply halts. */
final class UnreadableEntryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnreadableEntryException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
