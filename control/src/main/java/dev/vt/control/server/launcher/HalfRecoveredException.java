package dev.vt.control.server.launcher;

import java.nio.file.Path;

/** Thrown if {@code vt server restore} was interrupted in the data directory. */
public final class HalfRecoveredException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public HalfRecoveredException(Path directory) {
        super("vt server restore was interrupted in " + directory + "; run it again");
    }
}
