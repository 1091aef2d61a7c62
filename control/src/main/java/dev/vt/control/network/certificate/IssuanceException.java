package dev.vt.control.network.certificate;

import dev.vt.control.network.certificate.CertificateEvent.Reason;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** An attempt to get a certificate by ACME failed. The message is shown to the user. */
final class IssuanceException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final @Nullable Instant retryAfter;

    IssuanceException(Reason reason, String message) {
        this(reason, message, null, null);
    }

    /** @param retryAfter the time that the CA requested, if any */
    IssuanceException(Reason reason, String message, @Nullable Instant retryAfter, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
        this.retryAfter = retryAfter;
    }

    Reason reason() {
        return reason;
    }

    @Nullable
    Instant retryAfter() {
        return retryAfter;
    }
}
