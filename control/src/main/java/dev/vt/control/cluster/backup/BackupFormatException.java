package dev.vt.control.cluster.backup;

/** The file is not a whole backup, or not one that this key opens. */
public final class BackupFormatException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public BackupFormatException(String message) {
        super(message);
    }

    BackupFormatException(String message, Throwable cause) {
        super(message, cause);
    }
}
