package dev.vt.runtime.firecracker;

import java.io.IOException;

/** Firecracker refused a request. A connection that fails is a plain {@link IOException}. */
final class ApiException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int status;

    /** @param fault Firecracker's message, bounded and printable */
    ApiException(ApiRequest request, int status, String fault) {
        super("Firecracker refused " + request + " with " + status + ": " + fault);
        this.status = status;
    }

    int status() {
        return status;
    }
}
