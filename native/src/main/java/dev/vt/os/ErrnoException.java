package dev.vt.os;

import java.io.IOException;

/** Thrown when a system call fails. */
public final class ErrnoException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int errno;

    /**
     * @param call the name in section 2 of the manual
     * @param arguments a description of the arguments, for the message
     */
    public ErrnoException(String call, int errno, String arguments) {
        super(call + "(" + arguments + ") failed: " + word(errno));
        this.errno = errno;
    }

    public int errno() {
        return errno;
    }

    private static String word(int errno) {
        return switch (errno) {
            case Errno.EADDRINUSE -> "address already in use";
            case Errno.EMFILE, Errno.ENFILE -> "too many open files";
            case Errno.ENODEV -> "no such device";
            default -> "errno " + errno;
        };
    }
}
