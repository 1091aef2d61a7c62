package dev.vt.images.disk;

import org.jspecify.annotations.Nullable;

/** Thrown when a file is not a usable disk. The message and the fix are safe to show to users. */
public final class DiskException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private static final String GET_AGAIN = "download or export the file again";

    private final String fix;

    public DiskException(String message, String fix) {
        this(message, fix, null);
    }

    public DiskException(String message, String fix, @Nullable Throwable cause) {
        super(message, cause);
        this.fix = fix;
    }

    /** For a file that was probably correct before it was copied. */
    public static DiskException damaged(String message) {
        return damaged(message, null);
    }

    public static DiskException damaged(String message, @Nullable Throwable cause) {
        return new DiskException(message, GET_AGAIN, cause);
    }

    public String fix() {
        return fix;
    }
}
