package dev.vt.overlay.mesh;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The underlay endpoint that is being tried for a peer. The current endpoint stays while handshakes are recent, even if
 * it was learned from the peer; otherwise each candidate is tried for 30 s in turn. Immutable.
 *
 * @param index the index of the current candidate
 * @param since when it was first tried
 */
record EndpointChoice(int index, Instant since) {
    /**
     * WireGuard rekeys every 120 s while there is traffic (section 6.2 of its paper), and the echo provides traffic.
     */
    static final Duration FRESH = Duration.ofSeconds(135);

    static final Duration ATTEMPT_TIME = Duration.ofSeconds(30);

    static EndpointChoice first(Instant now) {
        return new EndpointChoice(0, now);
    }

    /**
     * Returns the choice for the current time.
     *
     * @param candidates the plan's endpoints, in order
     */
    EndpointChoice next(List<InetSocketAddress> candidates, Optional<Instant> lastHandshake, Instant now) {
        boolean fresh = lastHandshake.map(at -> at.plus(FRESH).isAfter(now)).orElse(false);
        if (fresh || candidates.isEmpty()) {
            return new EndpointChoice(index, now);
        }
        if (index >= candidates.size() || since.isAfter(now)) {
            return first(now);
        }
        return since.plus(ATTEMPT_TIME).isAfter(now) ? this : new EndpointChoice((index + 1) % candidates.size(), now);
    }

    /**
     * Returns the endpoint to configure, or empty to retain the current one, which may have been learned from the
     * peer's packets.
     */
    Optional<InetSocketAddress> endpoint(
            List<InetSocketAddress> candidates,
            Optional<InetSocketAddress> inUse,
            Optional<Instant> lastHandshake,
            Instant now) {
        boolean fresh = lastHandshake.map(at -> at.plus(FRESH).isAfter(now)).orElse(false);
        if (candidates.isEmpty() || (fresh && inUse.isPresent())) {
            return Optional.empty();
        }
        InetSocketAddress wanted = candidates.get(index % candidates.size());
        return inUse.equals(Optional.of(wanted)) ? Optional.empty() : Optional.of(wanted);
    }
}
