package dev.vt.agent.pool;

/** Thrown when an external program cannot be run or fails, usually because of its input. */
public final class ToolException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ToolException(String message) {
        super(message);
    }

    ToolException(String message, Throwable cause) {
        super(message, cause);
    }
}
