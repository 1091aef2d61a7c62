package dev.vt.overlay.mesh;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The reachability of a peer over the overlay. Immutable.
 *
 * @param misses the number of consecutive unanswered echo requests
 * @param hasReplied whether the peer has ever replied
 * @param rtt the round-trip time of the last reply
 */
record PeerHealth(int misses, boolean hasReplied, Duration rtt) {
    private static final Duration OLD_HANDSHAKE = Duration.ofMinutes(3);

    static final PeerHealth NEW = new PeerHealth(0, false, Duration.ZERO);

    /** The numbers of consecutive misses after which a peer is degraded and down. */
    record Limits(int degraded, int down) {}

    /** The state shown to users. */
    enum State {
        UNKNOWN,
        UP,
        DEGRADED,
        DOWN
    }

    PeerHealth answered(Duration after) {
        return new PeerHealth(0, true, after);
    }

    PeerHealth missed() {
        return new PeerHealth(Math.addExact(misses, 1), hasReplied, rtt);
    }

    State state(Limits limits, Optional<Instant> lastHandshake, Instant now) {
        boolean old =
                lastHandshake.map(at -> at.plus(OLD_HANDSHAKE).isBefore(now)).orElse(false);
        if (misses >= limits.down() || old) {
            return State.DOWN;
        }
        if (misses >= limits.degraded()) {
            return State.DEGRADED;
        }
        return hasReplied ? State.UP : State.UNKNOWN;
    }
}
