package dev.vt.control.crypto.ca;

import org.jspecify.annotations.Nullable;

/** Thrown when a certificate request cannot be signed because it is invalid. */
public final class InvalidRequestException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidRequestException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
