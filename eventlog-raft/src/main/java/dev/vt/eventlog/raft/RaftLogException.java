package dev.vt.eventlog.raft;

import org.jspecify.annotations.Nullable;

/** Thrown if this server's Raft log cannot be opened or an operation on it fails. */
public final class RaftLogException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RaftLogException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
