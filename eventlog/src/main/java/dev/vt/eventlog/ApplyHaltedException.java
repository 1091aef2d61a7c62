package dev.vt.eventlog;

/**
 * Thrown when apply encounters an unknown event or a projection fails. No event is skipped, and nothing more is applied
 * until a fixed server starts. Readiness reports {@code apply_halted}.
 */
public final class ApplyHaltedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ApplyHaltedException(String message) {
        super(message);
    }

    public ApplyHaltedException(String message, Throwable cause) {
        super(message, cause);
    }
}
