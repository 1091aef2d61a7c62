package dev.vt.control.compute.task;

import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A task, as stored in the view.
 *
 * @param command redacted; empty for the process's own
 * @param stopping whether a stop was requested; {@code reasonCode} and {@code detail} then hold its cause
 * @param reasonCode why it waits, stops or did not succeed
 * @param detail the same as a phrase for users
 */
public record Task(
        AggregateRow row,
        TaskKind kind,
        String processType,
        String releaseId,
        String envName,
        List<String> command,
        Duration timeout,
        @Nullable String deployId,
        @Nullable Instant scheduledFor,
        @Nullable String reason,
        TaskStatus status,
        boolean stopping,
        @Nullable String instanceId,
        @Nullable String nodeId,
        @Nullable Instant startedAt,
        @Nullable Instant finishedAt,
        @Nullable Integer exitCode,
        @Nullable String reasonCode,
        @Nullable String detail) {
    public Task {
        command = List.copyOf(command);
    }

    static Task of(ResultSet row) throws SQLException {
        return new Task(
                AggregateRow.of(row),
                TaskKind.of(row.getString("kind")),
                row.getString("process_type"),
                row.getString("release_id"),
                row.getString("env_name"),
                List.of(Json.convert(Json.parse(row.getString("command")), String[].class)),
                Duration.ofSeconds(row.getInt("timeout_seconds")),
                row.getString("deploy_id"),
                AggregateRow.nullableInstant(row, "scheduled_for"),
                row.getString("reason"),
                TaskStatus.of(row.getString("status")),
                row.getBoolean("stopping"),
                row.getString("instance_id"),
                row.getString("node_id"),
                AggregateRow.nullableInstant(row, "started_at"),
                AggregateRow.nullableInstant(row, "finished_at"),
                row.getObject("exit_code", Integer.class),
                row.getString("reason_code"),
                row.getString("detail"));
    }

    static AggregateKey key(String id) {
        return new AggregateKey("task", id);
    }

    public String id() {
        return row.id();
    }

    String envId() {
        return Objects.requireNonNull(row.envId());
    }

    Owner owner() {
        return new Owner(row.orgId(), row.projectId(), row.appId(), row.envId());
    }

    /** When a task that has started runs out of time. */
    Instant deadline() {
        return Objects.requireNonNull(startedAt).plus(timeout);
    }
}
