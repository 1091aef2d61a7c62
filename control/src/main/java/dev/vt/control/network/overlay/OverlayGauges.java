package dev.vt.control.network.overlay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.cluster.metric.ServerMetrics.Reading;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.StateReader;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Updates the network gauges from the latest node heartbeats. Thread-safe. */
public final class OverlayGauges implements Runnable {
    private final ServerMetrics metrics;
    private final StateReader state;
    private final Nodes nodes;
    private final Heartbeats heartbeats;
    private final NetworkWatch watch;

    public OverlayGauges(
            ServerMetrics metrics, StateReader state, Nodes nodes, Heartbeats heartbeats, NetworkWatch watch) {
        this.metrics = metrics;
        this.state = state;
        this.nodes = nodes;
        this.heartbeats = heartbeats;
        this.watch = watch;
    }

    @Override
    public void run() {
        Map<String, Long> peers = new TreeMap<>(Map.of("up", 0L, "degraded", 0L, "down", 0L));
        Map<String, Long> drops = new TreeMap<>();
        Map<String, Long> outside = new TreeMap<>(Map.of("sent", 0L, "received", 0L));
        long flows = 0;
        long oldest = 0;
        long repairs = 0;
        long errors = 0;
        for (Node node : nodes.all()) {
            JsonNode overlay = heartbeats
                    .last(node.id())
                    .map(last -> last.observed().path("overlay"))
                    .orElse(MissingNode.getInstance());
            repairs += overlay.path("repairs").asLong();
            errors += overlay.path("errors").asLong();
            for (JsonNode peer : overlay.path("peers")) {
                peers.merge(peer.path("state").asText(), 1L, Long::sum);
                oldest = Math.max(oldest, peer.path("handshake_age_s").asLong());
            }
            for (JsonNode traffic : overlay.path("traffic")) {
                outside.merge("sent", traffic.path("sent_bytes").asLong(), Long::sum);
                outside.merge("received", traffic.path("received_bytes").asLong(), Long::sum);
                flows += traffic.path("flows").asLong();
            }
            overlay.path("drops")
                    .properties()
                    .forEach(rule -> drops.merge(rule.getKey(), rule.getValue().asLong(), Long::sum));
        }
        metrics.set(Families.OVERLAY_PEERS, readings(peers));
        metrics.set(Families.OVERLAY_HANDSHAKE_AGE, List.of(Reading.of(oldest)));
        metrics.set(
                Families.OVERLAY_RELAYS,
                List.of(Reading.of(state.read(OverlayRelays::known).size())));
        metrics.set(Families.OVERLAY_REPAIRS, List.of(Reading.of(repairs)));
        metrics.set(Families.OVERLAY_APPLY_ERRORS, List.of(Reading.of(errors)));
        metrics.set(Families.NET_DROPS, readings(drops));
        metrics.set(Families.EGRESS_BYTES, readings(outside));
        metrics.set(Families.EGRESS_FLOWS, List.of(Reading.of(flows)));
        metrics.set(Families.IPAM_USED, List.of(Reading.ofRatio(watch.ipv4Used(), "ipv4")));
        Map<String, Long> conditions = new TreeMap<>();
        NetworkConditions.CODES.forEach(code -> conditions.put(code, 0L));
        watch.conditions().forEach(condition -> conditions.merge(condition.code(), 1L, Long::sum));
        metrics.set(Families.NETWORK_CONDITIONS, readings(conditions));
    }

    private static List<Reading> readings(Map<String, Long> values) {
        return values.entrySet().stream()
                .map(each -> Reading.of(each.getValue(), each.getKey()))
                .toList();
    }
}
