package dev.vt.control.fleet.node;

import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.cluster.metric.ServerMetrics.Reading;
import dev.vt.control.framework.resource.StateReader;

/** Publishes the number of nodes by health as a metric. Thread-safe. */
public final class NodeGauges implements Runnable {
    private static final String BY_HEALTH =
            "SELECT health, count(*) FROM nodes WHERE deleted_at IS NULL GROUP BY health ORDER BY health";

    private final ServerMetrics metrics;
    private final StateReader state;

    public NodeGauges(ServerMetrics metrics, StateReader state) {
        this.metrics = metrics;
        this.state = state;
    }

    @Override
    public void run() {
        metrics.set(Families.NODES, state.read(handle -> Reading.query(handle, BY_HEALTH)));
    }
}
