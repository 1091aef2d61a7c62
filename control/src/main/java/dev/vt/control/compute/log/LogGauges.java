package dev.vt.control.compute.log;

import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.cluster.metric.ServerMetrics.Reading;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import java.util.Map;
import java.util.TreeMap;

/** Publishes the number of dropped log lines by reason, from the latest node heartbeats. Thread-safe. */
public final class LogGauges implements Runnable {
    private final ServerMetrics metrics;
    private final Nodes nodes;
    private final Heartbeats heartbeats;

    public LogGauges(ServerMetrics metrics, Nodes nodes, Heartbeats heartbeats) {
        this.metrics = metrics;
        this.nodes = nodes;
        this.heartbeats = heartbeats;
    }

    @Override
    public void run() {
        Map<String, Long> dropped =
                new TreeMap<>(Map.of("ring", 0L, "rate", 0L, "slow_reader", 0L, "not_forwarded", 0L));
        for (Node node : nodes.all()) {
            heartbeats
                    .last(node.id())
                    .ifPresent(last -> last.observed()
                            .path("log_losses")
                            .properties()
                            // Ignore unknown reasons, so that a node cannot create metric series.
                            .forEach(each -> dropped.computeIfPresent(
                                    each.getKey(),
                                    (reason, sum) -> sum + each.getValue().asLong())));
        }
        metrics.set(
                Families.WORKLOAD_LOG_DROPPED,
                dropped.entrySet().stream()
                        .map(each -> Reading.of(each.getValue(), each.getKey()))
                        .toList());
    }
}
