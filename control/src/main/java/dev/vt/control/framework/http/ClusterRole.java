package dev.vt.control.framework.http;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** This server's role in its cluster, as far as it affects request handling. Thread-safe. */
public interface ClusterRole {
    /**
     * The role of a server that knows no peers. It executes every request; the event log rejects writes if it is not
     * the leader.
     */
    ClusterRole ALONE = new ClusterRole() {
        @Override
        public boolean executes() {
            return true;
        }

        @Override
        public Optional<URI> leader() {
            return Optional.empty();
        }

        @Override
        public boolean confirm(Duration limit) {
            return true;
        }

        @Override
        public Optional<Duration> sinceLeader() {
            return Optional.of(Duration.ZERO);
        }

        @Override
        public boolean departed() {
            return false;
        }

        @Override
        public boolean diverged() {
            return false;
        }
    };

    /** Whether this server executes mutations. If not, they are forwarded to the leader. */
    boolean executes();

    /** Returns the leader's API address; empty if the leader is unknown or is this server. */
    Optional<URI> leader();

    /** Returns the API URLs of all servers, to which clients can fail over; empty in direct mode. */
    default List<String> apiUrls() {
        return List.of();
    }

    /** Waits until a quorum has confirmed the leader and the views contain everything committed before this call. */
    boolean confirm(Duration limit) throws InterruptedException;

    /**
     * Waits until the views are at most a few seconds behind the leader's. Returns false if they are not within the
     * limit. Servers that share one database are never behind.
     */
    default boolean awaitCaughtUp(Duration limit) throws InterruptedException {
        return true;
    }

    /** Returns the time since the last contact with the leader; empty if the leader is unknown. */
    Optional<Duration> sinceLeader();

    /** Whether this server has left the cluster or was removed, so that its state is no longer updated. */
    boolean departed();

    /** Whether this server's log differs from those of the other servers, so that its state may be wrong. */
    boolean diverged();
}
