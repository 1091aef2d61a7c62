package dev.vt.control.sites.uptime;

import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.ResourceProjection;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Maintains the core views {@code site_uptime_checks} and {@code site_outages}, which has the latest outages of each site. */
final class UptimeProjection extends ResourceProjection<UptimeEvent> {
    private static final int MAX_OUTAGES_PER_SITE = 100;
    private static final AggregateTable OUTAGES = AggregateTable.of(
                    "site_outages",
                    "check_id text COLLATE \"C\" NOT NULL",
                    "site text COLLATE \"C\" NOT NULL",
                    "started_at timestamptz NOT NULL",
                    "cause text NOT NULL",
                    "ended_at timestamptz",
                    "recovered boolean NOT NULL DEFAULT false")
            .indexedBy("check_id")
            .indexedBy("org_id, started_at");

    UptimeProjection() {
        super(UptimeCheck.TYPE, UptimeEvent.CODEC, 1);
    }

    @Override
    public List<String> ddl() {
        return Stream.concat(super.ddl().stream(), OUTAGES.ddl().stream()).toList();
    }

    @Override
    public List<Projection.ViewTable> tables() {
        return List.of(UptimeCheck.TYPE.table().view(), OUTAGES.view());
    }

    @Override
    protected void project(UptimeEvent event, Row row) {
        StoredEvent stored = row.event();
        String checkId = stored.aggregate().id();
        ViewWrites writes = ViewWrites.of(row.tx());
        switch (event) {
            case UptimeEvent.Created(var envId) -> row.set("site_env_id", envId).insert();
            case UptimeEvent.Updated(var enabled) -> row.set("enabled", enabled).update();
            case UptimeEvent.OutageStarted(var site, var since, var cause) -> {
                OUTAGES.insert(
                        row.tx(),
                        stored,
                        checkId + "/" + stored.eventId(),
                        Map.of("check_id", checkId, "site", site, "started_at", since, "cause", cause));
                writes.add(
                        "DELETE FROM site_outages WHERE id IN (SELECT id FROM site_outages WHERE check_id = ? ORDER BY last_event_id DESC OFFSET "
                                + MAX_OUTAGES_PER_SITE + ")",
                        checkId);
                row.set("down_since", since).update();
            }
            case UptimeEvent.OutageEnded(var _, var recovered) -> {
                writes.add(
                        "UPDATE site_outages SET ended_at = ?, recovered = ? WHERE check_id = ? AND ended_at IS NULL AND last_event_id < ?",
                        stored.occurredAt(),
                        recovered,
                        checkId,
                        stored.eventId());
                row.set("down_since", null).update();
            }
            case UptimeEvent.Deleted() -> {
                writes.add("DELETE FROM site_outages WHERE check_id = ?", checkId);
                row.delete();
            }
        }
    }
}
