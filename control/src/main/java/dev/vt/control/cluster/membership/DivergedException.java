package dev.vt.control.cluster.membership;

/** Thrown when a server cannot start because its state diverged from that of the other servers. */
public final class DivergedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public DivergedException(String serverId) {
        super("server " + serverId
                + " has diverged from the other servers of its cluster (state_diverged); remove it and join it"
                + " again with an empty data directory");
    }
}
