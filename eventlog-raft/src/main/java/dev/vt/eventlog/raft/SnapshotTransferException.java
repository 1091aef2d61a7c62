package dev.vt.eventlog.raft;

/** Thrown if a snapshot transfer is interrupted. The leader makes this server retry. */
final class SnapshotTransferException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SnapshotTransferException(String message, Throwable cause) {
        super(message, cause);
    }
}
