package dev.vt.control.alerts.alert;

import dev.vt.control.alerts.alert.AlertPlanner.Action;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import java.sql.ResultSet;
import java.sql.SQLException;

/** A row of the view {@code alert_timers}. The API does not serve it. */
record StoredTimer(AggregateRow row, TimerEvent.Created created) implements Resource {
    static final ResourceType<StoredTimer> TYPE = new ResourceType<>(
            "alert_timer",
            "altm",
            Scope.CLUSTER,
            AggregateTable.of("alert_timers", "timer text NOT NULL"),
            StoredTimer::of,
            StoredTimer.class);

    private static StoredTimer of(ResultSet row) throws SQLException {
        return new StoredTimer(AggregateRow.of(row), JsonColumns.read(row, "timer", TimerEvent.Created.class));
    }

    AlertPlanner.Timer timer() {
        Owner audience = created.audience() instanceof String org ? Owner.org(org) : Owner.NONE;
        return new AlertPlanner.Timer(
                new AlertPlanner.Group(audience, created.cause()),
                created.worsens() ? Action.Worsen.class : Action.Open.class);
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    @Override
    public String name() {
        return created.cause();
    }
}
