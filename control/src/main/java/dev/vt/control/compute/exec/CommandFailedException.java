package dev.vt.control.compute.exec;

import java.io.IOException;

/** A command ran in an instance and exited with an error. The message is the start of its standard error. */
public final class CommandFailedException extends IOException {
    private static final long serialVersionUID = 1L;

    CommandFailedException(String message) {
        super(message);
    }
}
