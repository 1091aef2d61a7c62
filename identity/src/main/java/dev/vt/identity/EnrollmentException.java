package dev.vt.identity;

import org.jspecify.annotations.Nullable;

/** Thrown when a machine cannot enroll. Nothing has been written except the key of the request. */
public final class EnrollmentException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    EnrollmentException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
