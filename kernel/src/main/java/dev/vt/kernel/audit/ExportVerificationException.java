package dev.vt.kernel.audit;

/** An export failed verification. */
public final class ExportVerificationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The kind of failure. */
    public enum Reason {
        /** It is not what a server wrote. */
        BROKEN,
        /** It has no head. */
        INCOMPLETE,
        UNSIGNED,
        WRONG_KEY,
        /** It does not cover the end of the previous export. */
        NOT_CONTINUOUS,
        /** It contradicts the previous export. */
        REWRITTEN
    }

    private final Reason reason;

    ExportVerificationException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
