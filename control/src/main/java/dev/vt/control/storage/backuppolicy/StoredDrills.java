package dev.vt.control.storage.backuppolicy;

import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Records the drills of VMs and sites, whose operations and jobs are removed sooner than the next drill is due. The
 * drill of a volume is a restore, and is recorded as one. Thread-safe.
 */
public final class StoredDrills {
    private static final int KEEP_LAST = 10;
    private static final int MAX_REASON = 64;
    private static final int MAX_DETAIL = 512;

    sealed interface Event {
        EventCodec<Event> CODEC = EventCodec.of(Event.class, "backup_drill");

        @EventType("backup_drill.created")
        record Created(
                @Text(max = 64) String subjectId,
                @Text(max = 64) String backupId,
                @Text(max = 64) String workId) implements Event {}

        @EventType("backup_drill.succeeded")
        record Succeeded() implements Event {}

        @EventType("backup_drill.failed")
        record Failed(
                @Text(max = MAX_REASON) String reasonCode,
                @Text(max = MAX_DETAIL) @Nullable String detail) implements Event {}

        @EventType("backup_drill.deleted")
        record Deleted() implements Event {}
    }

    private static final AggregateTable TABLE = AggregateTable.of(
                    "backup_drills",
                    "subject_id text COLLATE \"C\" NOT NULL",
                    "backup_id text COLLATE \"C\" NOT NULL",
                    "work_id text COLLATE \"C\" NOT NULL",
                    "status text COLLATE \"C\" NOT NULL",
                    "reason_code text",
                    "detail text")
            .indexedBy("subject_id, id");

    /** Maintains the core view {@code backup_drills}. A deleted drill has no row. */
    static final class DrillProjection extends TableProjection {
        DrillProjection() {
            super(TABLE, "backup_drill");
        }

        @Override
        public void apply(StoredEvent event, Handle tx) {
            Map<String, @Nullable Object> row = new TreeMap<>();
            switch (Event.CODEC.parse(event)) {
                case Event.Created(var subjectId, var backupId, var workId) -> {
                    row.putAll(Map.of("subject_id", subjectId, "backup_id", backupId, "work_id", workId));
                    row.put("status", JsonColumns.text(RunStatus.RUNNING));
                    TABLE.insert(tx, event, row);
                }
                case Event.Succeeded() -> {
                    row.put("status", JsonColumns.text(RunStatus.SUCCEEDED));
                    TABLE.update(tx, event, row);
                }
                case Event.Failed(var reasonCode, var detail) -> {
                    row.put("status", JsonColumns.text(RunStatus.FAILED));
                    row.put("reason_code", reasonCode);
                    row.put("detail", detail);
                    TABLE.update(tx, event, row);
                }
                case Event.Deleted() ->
                    ViewWrites.of(tx)
                            .add(
                                    "DELETE FROM backup_drills WHERE id = ?",
                                    event.aggregate().id());
            }
        }
    }

    private record Row(AggregateRow row, Drill drill) {
        static Row of(ResultSet columns) throws SQLException {
            AggregateRow row = AggregateRow.of(columns);
            RunStatus status = JsonColumns.constant(columns, "status", RunStatus.class);
            return new Row(
                    row,
                    new Drill(
                            row.id(),
                            columns.getString("subject_id"),
                            columns.getString("backup_id"),
                            columns.getString("work_id"),
                            status,
                            row.createdAt(),
                            status == RunStatus.RUNNING ? null : row.updatedAt(),
                            columns.getString("reason_code"),
                            columns.getString("detail")));
        }

        void append(Draft draft, Event event) {
            Owner owner = new Owner(row.orgId(), row.projectId(), row.appId(), row.envId());
            draft.expect(key(row.id()), row.resourceVersion()).append(Event.CODEC.encode(key(row.id()), owner, event));
        }
    }

    private final StateReader state;

    public StoredDrills(StateReader state) {
        this.state = state;
    }

    /** Returns the drills of a subject, newest first. */
    public List<Drill> of(String subjectId) {
        return select("subject_id = ?", subjectId).stream().map(Row::drill).toList();
    }

    /** Reads all drills once, and returns a function that answers like {@link #of}. */
    public Function<String, List<Drill>> all() {
        Map<String, List<Drill>> all =
                select("TRUE").stream().map(Row::drill).collect(Collectors.groupingBy(Drill::subjectId));
        return subjectId -> all.getOrDefault(subjectId, List.of());
    }

    public List<Drill> running() {
        return select("status = 'running'").stream().map(Row::drill).toList();
    }

    /** Adds a new drill to the draft, deletes the subject's oldest, and returns the new id. */
    public String start(Draft draft, BackupSubject subject, String backupId, String workId) {
        select("subject_id = ? AND status <> 'running'", subject.id()).stream()
                .skip(KEEP_LAST - 1)
                .forEach(old -> old.append(draft, new Event.Deleted()));
        String id = draft.newId("drl");
        draft.expect(key(id), 0)
                .append(Event.CODEC.encode(
                        key(id), subject.owner(), new Event.Created(subject.id(), backupId, workId)));
        return id;
    }

    public void succeed(Draft draft, String workId) {
        end(draft, workId, new Event.Succeeded());
    }

    public void fail(Draft draft, String workId, String reasonCode, @Nullable String detail) {
        end(
                draft,
                workId,
                new Event.Failed(cut(reasonCode, MAX_REASON), detail == null ? null : cut(detail, MAX_DETAIL)));
    }

    private void end(Draft draft, String workId, Event event) {
        select("work_id = ? AND status = 'running'", workId).forEach(running -> running.append(draft, event));
    }

    private static String cut(String text, int length) {
        return text.substring(0, Math.min(length, text.length()));
    }

    private static AggregateKey key(String id) {
        return new AggregateKey("backup_drill", id);
    }

    private List<Row> select(String condition, Object... arguments) {
        return state.read(handle -> handle.select(
                        "SELECT * FROM backup_drills WHERE " + condition + " ORDER BY created_at DESC, id DESC",
                        arguments)
                .map((row, context) -> Row.of(row))
                .list());
    }
}
