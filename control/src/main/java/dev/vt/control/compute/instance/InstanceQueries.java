package dev.vt.control.compute.instance;

import dev.vt.control.compute.workload.RunSettings;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.Resources;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** Queries on groups and instances that other packages run in their own transaction. */
public final class InstanceQueries {
    /** The instances of a node that are not reported stopped, and what they reserve, including the drivers' overhead. */
    public record Load(Resources reserved, int instances) {}

    private InstanceQueries() {}

    public static Load loadOn(Handle handle, String nodeId) {
        return handle.createQuery("""
                        SELECT coalesce(sum(d.cpu_millis), 0), coalesce(sum(d.memory_bytes + d.overhead_bytes), 0),
                          coalesce(sum(d.disk_bytes), 0), count(*)
                        FROM instances_desired d JOIN instances_status s ON s.id = d.id
                        WHERE d.node_id = :node AND NOT d.finished AND s.status <> 'stopped'""")
                .bind("node", nodeId)
                .map((row, context) ->
                        new Load(new Resources(row.getLong(1), row.getLong(2), row.getLong(3)), row.getInt(4)))
                .one();
    }

    public static List<Instance> notStoppedOn(Handle handle, String nodeId, int limit) {
        return handle.createQuery("SELECT * FROM " + Instance.FROM
                        + " WHERE node_id = :node AND status <> 'stopped' ORDER BY id LIMIT :limit")
                .bind("node", nodeId)
                .bind("limit", limit)
                .map((row, context) -> Instance.of(row))
                .list();
    }

    public static String nodeOf(Handle handle, String instanceId) {
        return handle.createQuery("SELECT node_id FROM instances_desired WHERE id = :id")
                .bind("id", instanceId)
                .mapTo(String.class)
                .one();
    }

    public static Map<String, Integer> bootFailuresByNode(Handle handle, Instant since) {
        return handle.createQuery("""
                        SELECT d.node_id, count(*) FROM instances_status s JOIN instances_desired d ON d.id = s.id
                        WHERE s.failed_at > :since GROUP BY d.node_id""")
                .bind("since", since.atOffset(ZoneOffset.UTC))
                .map((row, context) -> Map.entry(row.getString(1), row.getInt(2)))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Maps each known instance among these to the time since which it is neither wanted nor running, if it has ended. */
    public static Map<String, Optional<Instant>> endTimes(Handle handle, List<String> instanceIds) {
        return handle.createQuery("""
                        SELECT d.id, CASE WHEN d.desired_state <> 'running' AND s.status IN ('stopped', 'failed')
                          THEN greatest(d.desired_since, s.status_since) END AS ended_at
                        FROM instances_desired d LEFT JOIN instances_status s ON s.id = d.id WHERE d.id = ANY(:ids)""")
                .bindArray("ids", String.class, instanceIds)
                .map((row, context) -> Map.entry(
                        row.getString("id"), Optional.ofNullable(AggregateRow.nullableInstant(row, "ended_at"))))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns the version of the secrets that new instances of the environment receive. */
    public static Optional<String> secretsVersion(Handle handle, String envId) {
        return handle.createQuery("SELECT secrets_version_id FROM env_placement WHERE env_id = :env")
                .bind("env", envId)
                .mapTo(String.class)
                .findOne();
    }

    /** Returns when an instance of the desired spec last became ready, or an old instance last stopped. */
    public static Optional<Instant> lastProgress(Handle handle, GroupView group) {
        String hash = group.spec() == null ? "" : group.spec().hash();
        return handle.createQuery("""
                        SELECT max(CASE WHEN d.group_spec_hash = :hash THEN s.first_ready_at ELSE s.stopped_at END) AS at
                        FROM instances_desired d JOIN instances_status s ON s.id = d.id
                        WHERE d.env_id = :env AND d.process_type = :process""")
                .bind("hash", hash)
                .bind("env", group.key().envId())
                .bind("process", group.key().processType())
                .map((row, context) -> Optional.ofNullable(AggregateRow.nullableInstant(row, "at")))
                .one();
    }

    /** Returns the ids of the task instances that are not finished. */
    public static List<String> unfinishedTasks(Handle handle) {
        return handle.createQuery("SELECT id FROM instances_desired WHERE NOT finished AND task_id IS NOT NULL")
                .mapTo(String.class)
                .list();
    }

    /** Returns those of the given instances that have not been reported stopped. */
    public static Set<String> notStoppedAmong(Handle handle, List<String> instanceIds) {
        return handle.createQuery("SELECT id FROM instances_status WHERE id = ANY(:ids) AND status <> 'stopped'")
                .bindArray("ids", String.class, instanceIds)
                .mapTo(String.class)
                .set();
    }

    /** Returns what the process is set to run with; empty if it is not deployed. */
    public static Optional<RunSettings> runSettings(Handle handle, String envId, String processType) {
        return GroupInputs.read(handle, envId, processType).flatMap(inputs -> inputs.settings(handle));
    }

    /** Returns the environment's name at the time when the process was deployed, which selected the manifest's overrides. */
    public static Optional<String> deployedEnvName(Handle handle, String envId, String processType) {
        return handle.createQuery("SELECT env_name FROM groups WHERE env_id = :env AND process_type = :process")
                .bind("env", envId)
                .bind("process", processType)
                .mapTo(String.class)
                .findOne();
    }
}
