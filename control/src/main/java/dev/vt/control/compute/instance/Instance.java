package dev.vt.control.compute.instance;

import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.Owner;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.InstanceStatus;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An instance: one running copy of a process, with its desired state and reported status.
 *
 * @param row carries the version of the aggregate
 * @param generation the version of the desired state
 * @param statusReason the reason code of the latest report
 * @param taskId null if the instance belongs to the group of its process type
 */
public record Instance(
        AggregateRow row,
        int generation,
        String processType,
        String nodeId,
        String driver,
        String releaseId,
        @Nullable String secretsVersionId,
        @Nullable String deployId,
        String groupSpecHash,
        String overlayIpv6,
        long cpuMillis,
        long memoryBytes,
        long diskBytes,
        DesiredState desired,
        Instant desiredSince,
        @Nullable String desiredReason,
        InstanceStatus status,
        @Nullable String statusReason,
        @Nullable String detail,
        String bootId,
        int restartCount,
        @Nullable Integer exitCode,
        Instant statusSince,
        @Nullable String taskId) {

    /** The statuses that only the node can confirm. */
    static final Set<InstanceStatus> REPORTED =
            Set.of(InstanceStatus.BOOTING, InstanceStatus.READY, InstanceStatus.DRAINING);

    /** The columns that {@link #of} reads. */
    static final String FROM = """
            (SELECT s.*, d.resource_version AS generation, d.process_type, d.node_id, d.driver, d.release_id,
               d.secrets_version_id, d.deploy_id, d.group_spec_hash, d.overlay_ipv6, d.cpu_millis, d.memory_bytes,
               d.disk_bytes, d.desired_state, d.desired_since, d.desired_reason, d.task_id
             FROM instances_status s JOIN instances_desired d ON d.id = s.id) AS instances""";

    /** The status that users see, as an SQL expression over {@link #FROM}. Bind {@link #shownParameters}. */
    static final String SHOWN_STATUS = """
            CASE WHEN node_id = ANY(string_to_array(:silent, ',')) AND status = ANY(string_to_array(:reported, ','))
              THEN 'unknown' ELSE status END""";

    static Map<String, String> shownParameters(Map<String, NodeOutage> outages) {
        return Map.of(
                "silent", String.join(",", outages.keySet()),
                "reported", REPORTED.stream().map(InstanceStatus::word).collect(Collectors.joining(",")));
    }

    static Instance of(ResultSet row) throws SQLException {
        return new Instance(
                AggregateRow.of(row),
                row.getInt("generation"),
                row.getString("process_type"),
                row.getString("node_id"),
                row.getString("driver"),
                row.getString("release_id"),
                row.getString("secrets_version_id"),
                row.getString("deploy_id"),
                row.getString("group_spec_hash"),
                row.getString("overlay_ipv6"),
                row.getLong("cpu_millis"),
                row.getLong("memory_bytes"),
                row.getLong("disk_bytes"),
                DesiredState.of(row.getString("desired_state")),
                AggregateRow.instant(row, "desired_since"),
                row.getString("desired_reason"),
                InstanceStatus.of(row.getString("status")),
                row.getString("reason_code"),
                row.getString("detail"),
                row.getString("boot_id"),
                row.getInt("restart_count"),
                row.getObject("exit_code", Integer.class),
                AggregateRow.instant(row, "status_since"),
                row.getString("task_id"));
    }

    public String id() {
        return row.id();
    }

    public Owner owner() {
        return new Owner(row.orgId(), row.projectId(), row.appId(), row.envId());
    }

    /** Whether it is desired running and reported ready, and so accepts exec sessions and traffic. */
    public boolean ready() {
        return desired == DesiredState.RUNNING && status == InstanceStatus.READY;
    }
}
