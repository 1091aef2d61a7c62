package dev.vt.control.sites.updaterun;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceProjection;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The update schedule of an org that has set one. Its row is updated by each change and by each run that it starts. */
record StoredUpdateSchedule(@JsonUnwrapped AggregateRow row, UpdateSchedule schedule) implements Resource {
    sealed interface Event {
        EventCodec<Event> CODEC = EventCodec.of(Event.class, "site_update_schedule");

        @EventType("site_update_schedule.created")
        record Created(UpdateSchedule schedule) implements Event {}

        @EventType("site_update_schedule.updated")
        record Updated(UpdateSchedule schedule) implements Event {}

        /** @param runId null if the org had no site to update */
        @EventType("site_update_schedule.triggered")
        record Triggered(@Nullable String runId) implements Event {}
    }

    /** Maintains the core view {@code site_update_schedules}. */
    static final class Projection extends ResourceProjection<Event> {
        Projection() {
            super(TYPE, Event.CODEC, 1);
        }

        @Override
        protected void project(Event event, Row row) {
            switch (event) {
                case Event.Created(var schedule) ->
                    row.set("schedule", JsonColumns.text(schedule)).insert();
                case Event.Updated(var schedule) ->
                    row.set("schedule", JsonColumns.text(schedule)).update();
                case Event.Triggered _ -> row.update();
            }
        }
    }

    /** Looks up schedules. Thread-safe. */
    static final class Queries extends ResourceQueries<StoredUpdateSchedule> {
        Queries(StateReader state) {
            super(state, TYPE);
        }

        List<StoredUpdateSchedule> all() {
            return select("TRUE");
        }

        Optional<StoredUpdateSchedule> ofOrg(String orgId) {
            return select("org_id = ?", orgId).stream().findFirst();
        }
    }

    private static final AggregateTable TABLE =
            AggregateTable.of("site_update_schedules", "schedule text NOT NULL").indexedBy("org_id");

    static final ResourceType<StoredUpdateSchedule> TYPE = new ResourceType<>(
            "site_update_schedule", "susc", Scope.ORG, TABLE, StoredUpdateSchedule::of, StoredUpdateSchedule.class);

    static StoredUpdateSchedule of(ResultSet row) throws SQLException {
        return new StoredUpdateSchedule(AggregateRow.of(row), JsonColumns.read(row, "schedule", UpdateSchedule.class));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    @Override
    public String name() {
        return id();
    }

    /** Returns when the next run is due, which is in the past while it waits for another run. */
    Optional<Instant> nextRunAt() {
        return schedule.nextAfter(row.updatedAt());
    }

    void append(Draft draft, Event event) {
        draft.expect(key(), row.resourceVersion()).append(Event.CODEC.encode(key(), owner(), event));
    }
}
