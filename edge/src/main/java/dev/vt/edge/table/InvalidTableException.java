package dev.vt.edge.table;

/** Thrown when a table is invalid and is rejected as a whole. The message is reported to the server. */
public final class InvalidTableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidTableException(String reason) {
        super(reason);
    }

    public InvalidTableException(String reason, Throwable cause) {
        super(reason, cause);
    }
}
