package dev.vt.eventlog;

/**
 * Thrown for an invalid batch: an unknown event type, a payload that violates its schema, or an exceeded size limit. It
 * indicates a bug in the caller.
 */
public final class InvalidEventException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidEventException(String message) {
        super(message);
    }
}
