package dev.vt.identity;

import org.jspecify.annotations.Nullable;

/** Thrown when no server renewed the certificate. The previous certificate stays active. */
public final class RenewalException extends Exception {
    private static final long serialVersionUID = 1L;

    public RenewalException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
