package dev.vt.control.cluster.membership;

/** Thrown when a server cannot start because it left its cluster or was removed. */
public final class DepartedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public DepartedException(String serverId, String reason) {
        super("server " + serverId + " is no longer a member of its cluster (" + reason
                + "); it must join again with an empty data directory");
    }
}
