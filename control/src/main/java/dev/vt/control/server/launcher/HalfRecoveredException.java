package dev.vt.control.server.launcher;

import java.nio.file.Path;

/** The data directory is one of which {@code vt server restore} has made half a cluster. */
public final class HalfRecoveredException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public HalfRecoveredException(Path directory) {
        super("vt server restore was broken off in " + directory + "; run it again");
    }
}
