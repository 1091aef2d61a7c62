package dev.vt.cli.error;

/** Aborts a command with a {@link CliError}, which the entry point prints once. */
public final class CliException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient CliError error;

    public CliException(CliError error) {
        super(error.code() + ": " + error.message(), null, false, false);
        this.error = error;
    }

    public CliError error() {
        return error;
    }
}
