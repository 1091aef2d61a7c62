package dev.vt.control.sites.updaterun;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.control.sites.deploy.UpdateRequest;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An update run as it is stored. {@link RunReport} is its form in the API. */
record UpdateRun(
        AggregateRow row,
        Plan plan,
        boolean cancelRequested,
        @Nullable Instant finishedAt) implements Resource {
    /** @param siteEnvIds the production environments, in the order in which they are updated */
    record Plan(UpdateRequest selection, List<String> siteEnvIds, boolean scheduled) {}

    /** The ids of a run's sites must fit into one event. */
    static final int MAX_SITES = 1000;

    private static final AggregateTable TABLE = AggregateTable.of(
                    "site_update_runs",
                    "plan text NOT NULL",
                    "cancel_requested boolean NOT NULL DEFAULT false",
                    "finished_at timestamptz")
            .indexedBy("org_id, id");

    static final ResourceType<UpdateRun> TYPE =
            new ResourceType<>("site_update_run", "supd", Scope.ORG, TABLE, UpdateRun::of, RunReport.class);

    static UpdateRun of(ResultSet row) throws SQLException {
        return new UpdateRun(
                AggregateRow.of(row),
                JsonColumns.read(row, "plan", Plan.class),
                row.getBoolean("cancel_requested"),
                AggregateRow.nullableInstant(row, "finished_at"));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    @Override
    public String name() {
        return plan.siteEnvIds().size() == 1 ? "1 site" : plan.siteEnvIds().size() + " sites";
    }

    String orgId() {
        return requireNonNull(row.orgId());
    }

    /** Returns the command that shows its report. */
    String command() {
        return "vt sites updates runs describe " + id();
    }
}
