package dev.vt.control.sites.updaterun;

import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.ViewWrites;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Maintains the core views {@code site_update_runs} and {@code site_update_outcomes}, which has a row for each site that a run has reached. */
final class UpdateRunProjection extends ResourceProjection<UpdateRunEvent> {
    private static final AggregateTable OUTCOMES = AggregateTable.of(
                    "site_update_outcomes", "run_id text COLLATE \"C\" NOT NULL", "outcome text NOT NULL")
            .indexedBy("run_id");

    UpdateRunProjection() {
        super(UpdateRun.TYPE, UpdateRunEvent.CODEC, 1);
    }

    @Override
    public List<String> ddl() {
        return Stream.concat(super.ddl().stream(), OUTCOMES.ddl().stream()).toList();
    }

    @Override
    public List<Projection.ViewTable> tables() {
        return List.of(UpdateRun.TYPE.table().view(), OUTCOMES.view());
    }

    @Override
    protected void project(UpdateRunEvent event, Row row) {
        String runId = row.event().aggregate().id();
        switch (event) {
            case UpdateRunEvent.Created(var plan) ->
                row.set("plan", JsonColumns.text(plan)).insert();
            case UpdateRunEvent.SiteChanged(var outcome) -> {
                String id = runId + "/" + outcome.siteEnvId();
                Map<String, String> columns =
                        Map.of("run_id", runId, "outcome", Objects.requireNonNull(JsonColumns.text(outcome)));
                // Exactly one of the two has an effect.
                OUTCOMES.insert(row.tx(), row.event(), id, columns);
                OUTCOMES.update(row.tx(), row.event(), id, columns);
                row.update();
            }
            case UpdateRunEvent.CancelRequested() ->
                row.set("cancel_requested", true).update();
            case UpdateRunEvent.Finished() ->
                row.set("finished_at", row.event().occurredAt()).update();
            case UpdateRunEvent.Pruned() -> {
                ViewWrites.of(row.tx()).add("DELETE FROM site_update_outcomes WHERE run_id = ?", runId);
                ViewWrites.of(row.tx()).add("DELETE FROM site_update_runs WHERE id = ?", runId);
            }
        }
    }
}
