package dev.vt.control.compute.task;

import dev.vt.control.apps.env.Envs;
import dev.vt.control.compute.instance.InstanceQueries;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Precondition;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Reads the views of tasks. Thread-safe. */
final class TaskQueries {
    /** Finished tasks that are retained per environment, process and kind; skipped runs are counted apart. */
    static final int HISTORY = 20;

    private static final String UNFINISHED = "status IN ('pending', 'running')";

    /**
     * The row of a scheduled process.
     *
     * @param handledUntil null: its schedule has not created a task yet
     * @param unchanged holds while no other run is created
     */
    record ScheduleRow(@Nullable Instant handledUntil, Precondition unchanged) {}

    private final StateReader state;

    TaskQueries(StateReader state) {
        this.state = state;
    }

    Optional<Task> find(String id) {
        return list("SELECT * FROM tasks WHERE id = :id", Map.of("id", id)).stream()
                .findFirst();
    }

    /** Oldest first. */
    List<Task> unfinished() {
        return list("SELECT * FROM tasks WHERE " + UNFINISHED + " ORDER BY id", Map.of());
    }

    /** Returns the last run with a result of each scheduled process, if it failed. */
    List<Task> lastRunsThatFailed() {
        return list("""
                SELECT * FROM (SELECT DISTINCT ON (env_id, process_type) * FROM tasks
                               WHERE kind = 'scheduled' AND status IN ('succeeded', 'failed')
                               ORDER BY env_id, process_type, id DESC) AS newest
                WHERE status = 'failed'""", Map.of());
    }

    List<Task> unfinished(String envId) {
        return list("SELECT * FROM tasks WHERE env_id = :env AND " + UNFINISHED, Map.of("env", envId));
    }

    /** Newest first. */
    List<Task> runs(String envId, String processType, int limit) {
        return list("""
                SELECT * FROM tasks WHERE env_id = :env AND kind = 'scheduled' AND process_type = :process
                ORDER BY id DESC LIMIT :limit""", Map.of("env", envId, "process", processType, "limit", limit));
    }

    /**
     * Returns the tasks of a kind that may be executing. One whose node was lost counts until the node reports its end or is
     * fenced, or until its timeout has passed: an unreachable node may still be running it.
     */
    List<Task> executing(String envId, TaskKind kind, Instant now) {
        return state.read(handle -> {
            List<Task> tasks = handle.createQuery("""
                            SELECT * FROM tasks WHERE env_id = :env AND kind = :kind AND instance_id IS NOT NULL
                              AND (status = 'running' OR reason_code = :lost AND started_at + timeout_seconds * interval '1 second' > :now)
                            ORDER BY id""")
                    .bind("env", envId)
                    .bind("kind", kind.word())
                    .bind("lost", TaskPlanner.NODE_LOST)
                    .bind("now", now.atOffset(ZoneOffset.UTC))
                    .map((row, context) -> Task.of(row))
                    .list();
            return tasks.stream().allMatch(task -> task.status() == TaskStatus.RUNNING)
                    ? tasks
                    : withoutEnded(handle, tasks);
        });
    }

    /** Omits each lost task whose instance has since been reported stopped, or whose node is fenced. */
    private static List<Task> withoutEnded(Handle handle, List<Task> tasks) {
        Set<String> notStopped = InstanceQueries.notStoppedAmong(
                handle, tasks.stream().map(Task::instanceId).toList());
        Map<String, Node> nodes =
                Nodes.byId(handle, tasks.stream().map(Task::nodeId).toList());
        return tasks.stream()
                .filter(task -> task.status() == TaskStatus.RUNNING
                        || (notStopped.contains(task.instanceId())
                                && nodes.get(task.nodeId()) instanceof Node node
                                && !node.fenced()))
                .toList();
    }

    /** Returns a run of a scheduled process that a new run would overlap. */
    Optional<Task> activeRun(String envId, String processType, Instant now) {
        // In this order, so that a run that starts between the two reads is seen.
        List<Task> runs = new ArrayList<>(unfinished(envId));
        runs.addAll(executing(envId, TaskKind.SCHEDULED, now));
        return runs.stream()
                .filter(task ->
                        task.kind() == TaskKind.SCHEDULED && task.processType().equals(processType))
                .findFirst();
    }

    ScheduleRow schedule(String envId, String processType) {
        String key = envId + "/" + processType;
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM task_schedules WHERE env_id = :env AND process_type = :process")
                .bind("env", envId)
                .bind("process", processType)
                .map((row, context) -> new ScheduleRow(
                        AggregateRow.nullableInstant(row, "handled_until"),
                        new Precondition.Row("task_schedules", key, row.getLong("last_event_id"))))
                .findOne()
                .orElse(new ScheduleRow(null, new Precondition.Row("task_schedules", key, 0))));
    }

    /** Finished tasks beyond the retained history, or of deleted environments, whose instances have stopped. */
    List<Task> expired(int limit) {
        return state.read(handle -> {
            List<String> envIds = handle.createQuery("SELECT DISTINCT env_id FROM tasks WHERE finished_at IS NOT NULL")
                    .mapTo(String.class)
                    .list();
            return handle.createQuery("""
                            SELECT * FROM (
                              SELECT *, row_number() OVER (
                                PARTITION BY env_id, process_type, kind, status = 'skipped' ORDER BY finished_at DESC, id DESC) AS age
                              FROM tasks WHERE finished_at IS NOT NULL) AS t
                            WHERE (age > :history OR env_id = ANY(:deleted)) AND (instance_id IS NULL OR instance_id <> ALL(:unfinished))
                            ORDER BY id LIMIT :limit""")
                    .bind("history", HISTORY)
                    .bindArray("deleted", String.class, Envs.deletedAmong(handle, envIds))
                    .bindArray("unfinished", String.class, InstanceQueries.unfinishedTasks(handle))
                    .bind("limit", limit)
                    .map((row, context) -> Task.of(row))
                    .list();
        });
    }

    /** The environment's name at the time when the process was deployed, which selected the manifest's overrides. */
    Optional<String> deployedEnvName(String envId, String processType) {
        return state.read(handle -> InstanceQueries.deployedEnvName(handle, envId, processType));
    }

    private List<Task> list(String sql, Map<String, ?> bindings) {
        return state.read(handle -> handle.createQuery(sql)
                .bindMap(bindings)
                .map((row, context) -> Task.of(row))
                .list());
    }
}
