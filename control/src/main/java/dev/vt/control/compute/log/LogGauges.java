package dev.vt.control.compute.log;

import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.cluster.metric.ServerMetrics.Reading;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import java.util.Map;
import java.util.TreeMap;

/** Reads from what nodes said last how many lines are missing, and why (LG6). Thread-safe. */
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
                            // Whatever else a node says is no series.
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
