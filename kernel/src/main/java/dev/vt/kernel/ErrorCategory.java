package dev.vt.kernel;

/** The category of an error, which determines the exit code of the CLI. */
public enum ErrorCategory {
    INVALID(2),
    AUTH(3),
    NOT_FOUND(4),
    CONFLICT(5),
    TRANSIENT(6),
    INTERNAL(7);

    private final int exitCode;

    ErrorCategory(int exitCode) {
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }
}
