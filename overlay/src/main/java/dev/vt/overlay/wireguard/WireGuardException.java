package dev.vt.overlay.wireguard;

import org.jspecify.annotations.Nullable;

/** Thrown when a WireGuard device cannot be created, read or configured. */
public final class WireGuardException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    WireGuardException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
