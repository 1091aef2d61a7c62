package dev.vt.control.compute.instance;

import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.cluster.metric.ServerMetrics.Reading;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.framework.resource.StateReader;
import java.util.List;
import org.jdbi.v3.core.Handle;

/** Publishes the numbers of instances and of processes that cannot be scheduled as metrics. Thread-safe. */
public final class InstanceGauges implements Runnable {
    private static final String BY_STATUS_AND_DRIVER = "SELECT " + Instance.SHOWN_STATUS + ", driver, count(*) FROM "
            + Instance.FROM + " WHERE status <> 'stopped' GROUP BY 1, 2 ORDER BY 1, 2";
    private static final String BLOCKED =
            "SELECT blocked_reason, count(*) FROM groups WHERE blocked_reason IS NOT NULL GROUP BY 1 ORDER BY 1";

    private final ServerMetrics metrics;
    private final StateReader state;

    public InstanceGauges(ServerMetrics metrics, StateReader state) {
        this.metrics = metrics;
        this.state = state;
    }

    @Override
    public void run() {
        metrics.set(Families.INSTANCES, state.read(InstanceGauges::counts));
        metrics.set(Families.PROCESSES_BLOCKED, state.read(handle -> Reading.query(handle, BLOCKED)));
    }

    private static List<Reading> counts(Handle handle) {
        return handle.createQuery(BY_STATUS_AND_DRIVER)
                .bindMap(Instance.shownParameters(NodeOutage.all(handle)))
                .map((row, context) -> Reading.of(row.getLong(3), row.getString(1), row.getString(2)))
                .list();
    }
}
