package dev.vt.control.network.overlay;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.network.overlay.NetworkFacts.Relay;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A snapshot of the links between nodes, from their latest heartbeats. Stale heartbeats are ignored. Immutable. */
final class PeerLinks {
    private static final Duration STALE = Duration.ofSeconds(20);

    private final Map<String, Map<String, Link>> seen = new TreeMap<>();

    /**
     * One node's view of a peer.
     *
     * @param handshakeAt the time of the last WireGuard handshake; null if there was none
     */
    record Link(String state, @Nullable Instant handshakeAt) {}

    /** Two nodes, the lower id first. */
    record Pair(String one, String two) {
        static Pair of(String a, String b) {
            return a.compareTo(b) < 0 ? new Pair(a, b) : new Pair(b, a);
        }
    }

    PeerLinks(Map<String, Heartbeats.Last> heartbeats, Instant now) {
        heartbeats.forEach((node, last) -> {
            if (Duration.between(last.at(), now).compareTo(STALE) < 0) {
                Map<String, Link> peers = new TreeMap<>();
                for (JsonNode peer : last.observed().path("overlay").path("peers")) {
                    JsonNode age = peer.path("handshake_age_s");
                    peers.put(
                            peer.path("node_id").asText(),
                            new Link(
                                    peer.path("state").asText(),
                                    age.isIntegralNumber() ? last.at().minusSeconds(age.asLong()) : null));
                }
                seen.put(node, peers);
            }
        });
    }

    /** Returns the pairs in which each node reports the other as down. */
    Set<Pair> cut() {
        Set<Pair> out = new TreeSet<>((a, b) -> a.toString().compareTo(b.toString()));
        seen.forEach((node, peers) -> peers.keySet().forEach(peer -> {
            if (is(node, peer, "down") && is(peer, node, "down")) {
                out.add(Pair.of(node, peer));
            }
        }));
        return out;
    }

    /** Returns the node with the lowest id that has a working link to both. */
    Optional<String> via(Pair pair, Collection<Pair> relayed) {
        return seen.keySet().stream()
                .filter(node -> !node.equals(pair.one()) && !node.equals(pair.two()))
                .filter(node -> isLink(node, pair.one(), relayed) && isLink(node, pair.two(), relayed))
                .findFirst();
    }

    /** Whether the link is up in both directions. A relayed link does not count, so a relay is always one hop. */
    private boolean isLink(String a, String b, Collection<Pair> relayed) {
        return is(a, b, "up") && is(b, a, "up") && !relayed.contains(Pair.of(a, b));
    }

    /** Whether the relay node still reaches both ends. */
    boolean holds(Relay relay) {
        return is(relay.viaNodeId(), relay.nodeId(), "up") && is(relay.viaNodeId(), relay.otherNodeId(), "up");
    }

    /** Whether the two ends have completed a direct handshake after {@code since}, and recently. */
    boolean isHealed(Relay relay, Instant since, Instant now) {
        return isFresh(relay.nodeId(), relay.otherNodeId(), since, now)
                && isFresh(relay.otherNodeId(), relay.nodeId(), since, now);
    }

    private boolean isFresh(String node, String peer, Instant since, Instant now) {
        Link link = seen.getOrDefault(node, Map.of()).get(peer);
        Instant at = link == null ? null : link.handshakeAt();
        // WireGuard repeats the handshake every two minutes while there is traffic (whitepaper, section 6.2).
        return at != null && at.isAfter(since) && at.plusSeconds(150).isAfter(now);
    }

    private boolean is(String node, String peer, String state) {
        Link link = seen.getOrDefault(node, Map.of()).get(peer);
        return link != null && link.state().equals(state);
    }
}
