package dev.vt.control.fleet.roundtrip;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Node;
import dev.vt.kernel.RoundTrip;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A snapshot of the smoothed round trips between regions. Every server has the same information. Immutable. */
public final class RoundTrips {
    private final Map<Set<String>, List<Duration>> links = new HashMap<>();

    /**
     * @param regions the region of each node, by id
     * @param reports the observations in the latest heartbeat of each responsive node, by id
     */
    RoundTrips(Map<String, String> regions, Map<String, JsonNode> reports) {
        reports.forEach((nodeId, observed) -> {
            for (JsonNode peer : observed.path("overlay").path("peers")) {
                String from = regions.getOrDefault(nodeId, "");
                String to = regions.getOrDefault(peer.path("node_id").asText(), "");
                // Older agents report only their last sample.
                JsonNode micros =
                        peer.has("smoothed_rtt_micros") ? peer.path("smoothed_rtt_micros") : peer.path("rtt_micros");
                if (peer.path("state").asText().equals("up") && micros.isIntegralNumber()) {
                    links.computeIfAbsent(pair(from, to), _ -> new ArrayList<>())
                            .add(Duration.of(micros.asLong(), ChronoUnit.MICROS));
                }
            }
        });
    }

    public static RoundTrips of(List<Node> nodes, Heartbeats heartbeats) {
        Map<String, JsonNode> reports = new HashMap<>();
        heartbeats
                .responsiveNodes()
                .forEach(id -> heartbeats.last(id).ifPresent(last -> reports.put(id, last.observed())));
        return new RoundTrips(nodes.stream().collect(Collectors.toMap(Node::id, Node::region)), reports);
    }

    /** Returns the median over the working links between the nodes of two regions; empty if there is none. */
    public Optional<Duration> between(String one, String other) {
        return RoundTrip.median(links.getOrDefault(pair(one, other), List.of()));
    }

    private static Set<String> pair(String one, String other) {
        return Set.copyOf(List.of(one, other));
    }
}
