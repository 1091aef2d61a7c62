package dev.vt.control.network.overlay;

import dev.vt.control.network.overlay.NetworkFacts.Relay;
import dev.vt.control.network.overlay.OverlayRelays.Known;
import dev.vt.control.network.overlay.PeerLinks.Pair;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides when to start and stop relaying between two nodes. Tracks in memory how long each link has been down or
 * healed, and reads no clock. Used by one thread.
 */
final class RelayDecisions {
    /**
     * Together with the 30 s until a peer counts as down and the delay of the next heartbeat, this restores traffic
     * within 75 s.
     */
    static final Duration CUT_FOR = Duration.ofSeconds(25);

    static final Duration HEALED_FOR = Duration.ofSeconds(60);

    private final Map<Pair, Instant> cutSince = new HashMap<>();
    private final Map<String, Instant> healedSince = new HashMap<>();

    /** A change to the set of relays. */
    sealed interface Step {
        record Begin(Relay relay) implements Step {}

        /** @param reason {@code healed}, {@code relay_lost} or {@code switched_off} */
        record End(Known relay, String reason) implements Step {}
    }

    /**
     * @param known the active relays
     * @param on whether relaying is enabled
     */
    List<Step> next(PeerLinks links, List<Known> known, boolean on, Instant now) {
        List<Step> out = new ArrayList<>();
        healedSince.keySet().retainAll(known.stream().map(Known::id).toList());
        for (Known relay : known) {
            String reason = on ? end(relay, links, now) : "switched_off";
            if (!reason.isEmpty()) {
                out.add(new Step.End(relay, reason));
            }
        }
        Set<Pair> relayed = known.stream()
                .map(each -> Pair.of(each.relay().nodeId(), each.relay().otherNodeId()))
                .collect(Collectors.toSet());
        Set<Pair> cut = links.cut();
        cutSince.keySet().retainAll(cut);
        for (Pair pair : cut) {
            Instant since = cutSince.computeIfAbsent(pair, first -> now);
            if (on && !relayed.contains(pair) && !since.plus(CUT_FOR).isAfter(now)) {
                links.via(pair, relayed)
                        .ifPresent(via -> out.add(new Step.Begin(new Relay(pair.one(), pair.two(), via))));
            }
        }
        return out;
    }

    /** Returns the reason to stop a relay now, or an empty string if it continues. */
    private String end(Known relay, PeerLinks links, Instant now) {
        if (links.isHealed(relay.relay(), relay.since(), now)) {
            Instant since = healedSince.computeIfAbsent(relay.id(), first -> now);
            return since.plus(HEALED_FOR).isAfter(now) ? "" : "healed";
        }
        healedSince.remove(relay.id());
        return links.holds(relay.relay()) ? "" : "relay_lost";
    }
}
