package dev.vt.control.compute.task;

import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import dev.vt.kernel.CanonicalJson;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the core views {@code tasks} and {@code task_schedules}. The second has a row per scheduled process that
 * changes with each of its runs, and holds the last scheduled time that was handled.
 */
final class TaskProjection implements Projection {
    private static final AggregateTable TABLE = AggregateTable.of(
                    "tasks",
                    "kind text COLLATE \"C\" NOT NULL",
                    "process_type text COLLATE \"C\" NOT NULL",
                    "release_id text COLLATE \"C\" NOT NULL",
                    "env_name text COLLATE \"C\" NOT NULL",
                    "command text COLLATE \"C\" NOT NULL",
                    "timeout_seconds integer NOT NULL",
                    "deploy_id text COLLATE \"C\"",
                    "scheduled_for timestamptz",
                    "reason text COLLATE \"C\"",
                    "status text COLLATE \"C\" NOT NULL",
                    "stopping boolean NOT NULL",
                    "instance_id text COLLATE \"C\"",
                    "node_id text COLLATE \"C\"",
                    "started_at timestamptz",
                    "finished_at timestamptz",
                    "exit_code integer",
                    "reason_code text COLLATE \"C\"",
                    "detail text COLLATE \"C\"")
            .indexedBy("env_id, id")
            .indexedBy("status");

    private static final String SCHEDULES = """
            CREATE TABLE task_schedules (
              env_id text COLLATE "C" NOT NULL,
              process_type text COLLATE "C" NOT NULL,
              handled_until timestamptz,
              last_event_id bigint NOT NULL,
              PRIMARY KEY (env_id, process_type)
            )""";

    /**
     * A pruned task leaves only values that the next similar task overwrites: the time that its schedule has handled, the next address of its node, and the
     * last event of its schedule, group, node and quotas. It is therefore obsolete, with its instance, once a similar task has run completely after it.
     */
    private static final String OBSOLETE =
            """
            WITH runs AS (
              SELECT aggregate_id AS task_id, min(env_id) AS env_id, min(event_id) AS created, max(event_id) AS pruned,
                     min(concat_ws(' ', %s, %s, strpos(payload, '"scheduled_for":"') > 0)) FILTER (WHERE event_type = 'task.created') AS origin,
                     min(%s) FILTER (WHERE event_type = 'task.started') AS node_id,
                     min(%s) FILTER (WHERE event_type = 'task.pruned') AS instance_id
              FROM log.events WHERE event_id <= :last AND event_type IN ('task.created', 'task.started', 'task.pruned')
              GROUP BY aggregate_id HAVING bool_or(event_type = 'task.pruned'))
            SELECT unnest(array_remove(ARRAY[task_id, instance_id], ''))
            FROM (SELECT *, max(created) OVER (PARTITION BY env_id, origin, node_id) AS newest FROM runs) AS ranked
            WHERE pruned < newest""".formatted(member("process_type"), member("kind"), member("node_id"), member("instance_id"));

    /** Extracts a name or an id from the canonical payload. PostgreSQL's JSON parser is slower, and refuses a NUL in any member. */
    private static String member(String name) {
        return "split_part(split_part(payload, '\"" + name + "\":\"', 2), '\"', 1)";
    }

    @Override
    public Optional<String> obsoleteAggregates() {
        return Optional.of(OBSOLETE);
    }

    @Override
    public String name() {
        return "tasks";
    }

    @Override
    public int codeVersion() {
        return 1;
    }

    @Override
    public List<String> ddl() {
        return Stream.concat(TABLE.ddl().stream(), Stream.of(SCHEDULES)).toList();
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(TABLE.view(), new ViewTable("task_schedules", List.of("env_id", "process_type")));
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.startsWith("task.");
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        Map<String, @Nullable Object> row = new TreeMap<>();
        switch (TaskEvent.CODEC.parse(event)) {
            case TaskEvent.Created created -> {
                insert(event, tx, created);
                return;
            }
            case TaskEvent.Pruned _ -> {
                ViewWrites.of(tx)
                        .add("DELETE FROM tasks WHERE id = ?", event.aggregate().id());
                return;
            }
            case TaskEvent.Blocked(String reasonCode, String detail) -> explain(row, reasonCode, detail);
            case TaskEvent.Started(String instanceId, String nodeId) -> {
                row.put("status", TaskStatus.RUNNING.word());
                row.put("instance_id", instanceId);
                row.put("node_id", nodeId);
                row.put("started_at", event.occurredAt());
                explain(row, null, null);
            }
            case TaskEvent.StopRequested(String reasonCode, String detail) -> {
                row.put("stopping", true);
                explain(row, reasonCode, detail);
            }
            case TaskEvent.Finished finished -> {
                row.put("status", finished.status().word());
                row.put("finished_at", event.occurredAt());
                row.put("exit_code", finished.exitCode());
                explain(row, finished.reasonCode(), finished.detail());
            }
        }
        TABLE.update(tx, event, row);
    }

    private static void explain(Map<String, @Nullable Object> row, @Nullable String code, @Nullable String detail) {
        row.put("reason_code", code);
        row.put("detail", detail);
    }

    private static void insert(StoredEvent event, Handle tx, TaskEvent.Created created) {
        OffsetDateTime scheduledFor =
                created.scheduledFor() == null ? null : OffsetDateTime.parse(created.scheduledFor());
        Map<String, @Nullable Object> row = new TreeMap<>();
        row.put("kind", created.kind().word());
        row.put("process_type", created.processType());
        row.put("release_id", created.releaseId());
        row.put("env_name", created.envName());
        row.put("command", CanonicalJson.text(event.payload().path("command")));
        row.put("timeout_seconds", created.timeoutSeconds());
        row.put("deploy_id", created.deployId());
        row.put("scheduled_for", scheduledFor);
        row.put("reason", created.reason());
        row.put("status", TaskStatus.PENDING.word());
        row.put("stopping", false);
        TABLE.insert(tx, event, row);
        if (created.kind() == TaskKind.SCHEDULED) {
            ViewWrites.of(tx)
                    .update("""
                            INSERT INTO task_schedules AS old (env_id, process_type, handled_until, last_event_id)
                            VALUES (:env, :process, :until, :event)
                            ON CONFLICT (env_id, process_type) DO UPDATE SET last_event_id = :event,
                              handled_until = greatest(old.handled_until, excluded.handled_until)""")
                    .bind("env", event.owner().envId())
                    .bind("process", created.processType())
                    .bind("until", scheduledFor)
                    .bind("event", event.eventId())
                    .add();
        }
    }
}
