package dev.vt.images;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an image cannot be resolved, pulled, pushed or built. The message is safe to show to users: it contains
 * no host path and no credential.
 */
public final class ImageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ImageFailure failure;
    private final String fix;

    public ImageException(ImageFailure failure, String message) {
        this(failure, message, null);
    }

    public ImageException(ImageFailure failure, String message, @Nullable Throwable cause) {
        this(failure, message, "", cause);
    }

    private ImageException(ImageFailure failure, String message, String fix, @Nullable Throwable cause) {
        super(message, cause);
        this.failure = failure;
        this.fix = fix;
    }

    public ImageFailure failure() {
        return failure;
    }

    /** Returns a suggested fix, as a command where possible. */
    public Optional<String> fix() {
        return fix.isEmpty() ? Optional.empty() : Optional.of(fix);
    }

    public ImageException withFix(String other) {
        return new ImageException(failure, String.valueOf(getMessage()), other, getCause());
    }

    /** Returns a copy with a new stack trace, for rethrowing on another thread. */
    public ImageException again() {
        return new ImageException(failure, String.valueOf(getMessage()), fix, this);
    }
}
