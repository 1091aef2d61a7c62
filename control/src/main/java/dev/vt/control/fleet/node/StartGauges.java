package dev.vt.control.fleet.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.cluster.metric.ServerMetrics.Reading;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Updates the gauges that count VM starts by kind, from the latest node heartbeats. Thread-safe. */
public final class StartGauges implements Runnable {
    /** The counter names that agents report. */
    private static final List<String> STARTS =
            List.of("cold", "restored", "restore_failures", "standby", "standby_failures");

    private final ServerMetrics metrics;
    private final Nodes nodes;
    private final Heartbeats heartbeats;

    public StartGauges(ServerMetrics metrics, Nodes nodes, Heartbeats heartbeats) {
        this.metrics = metrics;
        this.nodes = nodes;
        this.heartbeats = heartbeats;
    }

    @Override
    public void run() {
        Map<String, Long> sums = new LinkedHashMap<>();
        STARTS.forEach(start -> sums.put(start, 0L));
        for (Node node : nodes.all()) {
            heartbeats.last(node.id()).ifPresent(last -> {
                JsonNode reported = last.observed().path("starts");
                sums.replaceAll((start, sum) -> sum + reported.path(start).asLong());
            });
        }
        metrics.set(
                Families.NODE_STARTS,
                sums.entrySet().stream()
                        .map(each -> Reading.of(each.getValue(), each.getKey()))
                        .toList());
    }
}
