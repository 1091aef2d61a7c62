package dev.vt.control.cluster.blob;

import java.io.IOException;

/** Thrown when a server does not have the requested blob. */
public final class BlobAbsentException extends IOException {
    private static final long serialVersionUID = 1L;

    public BlobAbsentException(String message) {
        super(message);
    }
}
