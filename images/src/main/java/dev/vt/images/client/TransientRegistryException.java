package dev.vt.images.client;

import dev.vt.images.ImageException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** A failure that a retry may overcome. */
final class TransientRegistryException extends IOException {
    private static final long serialVersionUID = 1L;

    private final ImageException error;
    private final transient Optional<Duration> retryAfter;
    private final boolean neverReached;

    TransientRegistryException(ImageException error) {
        this(error, Optional.empty());
    }

    TransientRegistryException(ImageException error, Optional<Duration> retryAfter) {
        this(error, retryAfter, false);
    }

    private TransientRegistryException(ImageException error, Optional<Duration> retryAfter, boolean neverReached) {
        super(error.getMessage(), error);
        this.error = error;
        this.retryAfter = retryAfter;
        this.neverReached = neverReached;
    }

    /** No connection has succeeded yet. A wrong address is likelier than an outage, so there are fewer retries. */
    static TransientRegistryException neverReached(ImageException error) {
        return new TransientRegistryException(error, Optional.empty(), true);
    }

    /** Returns the error to report if no attempt succeeds. */
    ImageException error() {
        return error;
    }

    /** The wait that the registry requested. */
    Optional<Duration> retryAfter() {
        return retryAfter;
    }

    boolean isNeverReached() {
        return neverReached;
    }
}
