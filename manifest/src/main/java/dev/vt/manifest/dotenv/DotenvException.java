package dev.vt.manifest.dotenv;

/** A {@code .env} file is invalid or ambiguous. The message is the cause, without the line. */
public final class DotenvException extends RuntimeException {
    private final int line;
    private final String fix;

    DotenvException(int line, String cause, String fix) {
        super(cause);
        this.line = line;
        this.fix = fix;
    }

    /** Returns the 1-based line number. */
    public int line() {
        return line;
    }

    public String fix() {
        return fix;
    }
}
