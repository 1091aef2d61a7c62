package dev.vt.control.cluster.store;

import java.nio.file.Path;

/** Thrown when another server is already running on the data directory. */
public final class DataDirBusyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DataDirBusyException(Path root) {
        super("another server is already running on " + root);
    }
}
