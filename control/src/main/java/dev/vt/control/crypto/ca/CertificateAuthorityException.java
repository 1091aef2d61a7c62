package dev.vt.control.crypto.ca;

import org.jspecify.annotations.Nullable;

/** Thrown when the CA's keys or certificates cannot be used. No machine can join until an operator fixes the cause. */
public final class CertificateAuthorityException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CertificateAuthorityException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
