package dev.vt.identity;

import org.jspecify.annotations.Nullable;

/** Thrown when the files of an identity cannot be read or written, or do not match each other. */
public final class IdentityException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    IdentityException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
