package dev.vt.backup.format;

/** Thrown when a file is not a complete backup, or cannot be decrypted with the given key. */
public final class BackupFormatException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public BackupFormatException(String message) {
        super(message);
    }

    public BackupFormatException(String message, Throwable cause) {
        super(message, cause);
    }
}
