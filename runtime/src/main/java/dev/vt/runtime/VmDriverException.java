package dev.vt.runtime;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a driver call fails. The kind determines whether a retry can help; the detail is the code reported in the
 * VM's status.
 */
public final class VmDriverException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public enum Kind {
        TRANSIENT,
        PERMANENT,
        UNSUPPORTED
    }

    private final Kind kind;
    private final String detail;

    /** @param detail for example {@code api}, {@code memory}, {@code kernel_bundle} */
    public VmDriverException(Kind kind, String detail, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
        this.detail = detail;
    }

    public Kind kind() {
        return kind;
    }

    public String detail() {
        return detail;
    }
}
