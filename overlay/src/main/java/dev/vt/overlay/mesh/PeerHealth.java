package dev.vt.overlay.mesh;

import dev.vt.kernel.RoundTrip;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The reachability of a peer over the overlay. Immutable.
 *
 * @param misses the number of consecutive unanswered echo requests
 * @param roundTrip of the latest replies
 */
record PeerHealth(int misses, RoundTrip roundTrip) {
    private static final Duration OLD_HANDSHAKE = Duration.ofMinutes(3);

    static final PeerHealth NEW = new PeerHealth(0, RoundTrip.UNKNOWN);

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
        return new PeerHealth(0, roundTrip.with(after));
    }

    boolean hasReplied() {
        return !roundTrip.samples().isEmpty();
    }

    /** Returns the round-trip time of the last reply, if {@link #hasReplied}. */
    Duration rtt() {
        return roundTrip.samples().getLast();
    }

    PeerHealth missed() {
        return new PeerHealth(Math.addExact(misses, 1), roundTrip);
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
        return hasReplied() ? State.UP : State.UNKNOWN;
    }
}
