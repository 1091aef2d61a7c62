package dev.vt.control.compute.placement;

import com.fasterxml.jackson.databind.node.ObjectNode;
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

    /** Describes how the driver isolates the instance from others on its node. */
    private String isolation() {
        return switch (driver) {
            case "container" -> "namespaces (weak)";
            case "sim" -> "none";
            default -> "vm";
        };
    }

    ObjectNode json() {
        ObjectNode out = row.json();
        out.put("process_type", processType)
                .put("node_id", nodeId)
                .put("driver", driver)
                .put("isolation", isolation())
                .put("release_id", releaseId)
                .put("secrets_version_id", secretsVersionId)
                .put("deploy_id", deployId)
                .put("group_spec_hash", groupSpecHash)
                .put("overlay_ipv6", overlayIpv6);
        out.putObject("resources")
                .put("cpu_millis", cpuMillis)
                .put("memory_bytes", memoryBytes)
                .put("disk_bytes", diskBytes);
        if (taskId != null) {
            out.put("task_id", taskId);
        }
        out.put("status", status.word());
        out.put("reason_code", reasonCode());
        out.put("detail", detail);
        out.put("boot_id", bootId.isEmpty() ? null : bootId);
        out.put("restart_count", restartCount).put("exit_code", exitCode);
        out.putObject("desired")
                .put("state", desired.word())
                .put("reason_code", desiredReason)
                .put("since", desiredSince.toString());
        out.putObject("actual")
                .put("status", status.word())
                .put("reason_code", statusReason)
                .put("since", statusSince.toString());
        var conditions = out.putArray("conditions");
        conditions
                .addObject()
                .put("type", "ready")
                .put("status", ready())
                .put("reason_code", ready() ? null : reasonCode())
                .put("detail", ready() ? null : detail)
                .put("since", statusSince.toString());
        return out;
    }

    /** Returns the API representation, with the status {@code unknown} if the instance's node does not report. */
    ObjectNode json(Map<String, NodeOutage> outages) {
        ObjectNode out = json();
        NodeOutage outage = outages.get(nodeId);
        if (outage != null && REPORTED.contains(status)) {
            String why = outage.describe() + "; the instance was last reported " + status.word();
            out.put("status", NodeOutage.UNKNOWN)
                    .put("reason_code", outage.reasonCode())
                    .put("detail", why);
            ((ObjectNode) out.path("conditions").path(0))
                    .put("status", false)
                    .put("reason_code", outage.reasonCode())
                    .put("detail", why);
        }
        return out;
    }

    /** Returns the node's reason code, or the scheduler's if the node gave none. */
    private @Nullable String reasonCode() {
        return statusReason != null ? statusReason : desiredReason;
    }
}
