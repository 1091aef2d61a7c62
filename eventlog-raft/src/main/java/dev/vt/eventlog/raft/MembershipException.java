package dev.vt.eventlog.raft;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a membership change was refused or not confirmed in time. Read the membership again to learn the outcome.
 */
public final class MembershipException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MembershipException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
