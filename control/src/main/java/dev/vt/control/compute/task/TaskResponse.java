package dev.vt.control.compute.task;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.ALWAYS;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.framework.resource.AggregateRow;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A task in the API. */
record TaskResponse(
        @JsonUnwrapped AggregateRow row,
        TaskKind kind,
        String processType,
        String releaseId,
        @JsonInclude(ALWAYS) @Nullable String deployId,
        long timeoutSeconds,
        @JsonInclude(ALWAYS) @Nullable Instant scheduledFor,
        @JsonInclude(ALWAYS) @Nullable String reason,
        TaskStatus status,
        @JsonInclude(ALWAYS) @Nullable String instanceId,
        @JsonInclude(ALWAYS) @Nullable String nodeId,
        @JsonInclude(ALWAYS) @Nullable Instant startedAt,
        @JsonInclude(ALWAYS) @Nullable Instant finishedAt,
        @JsonInclude(ALWAYS) @Nullable Integer exitCode,
        @JsonInclude(ALWAYS) @Nullable String reasonCode,
        @JsonInclude(ALWAYS) @Nullable String detail,
        List<String> command) {
    /** Returns the task as it was last reported. */
    static TaskResponse of(Task task) {
        return of(task, Map.of());
    }

    /** A running task whose node is in {@code outages} has that outage as its reason. */
    static TaskResponse of(Task task, Map<String, NodeOutage> outages) {
        NodeOutage outage =
                task.status() == TaskStatus.RUNNING && task.nodeId() != null ? outages.get(task.nodeId()) : null;
        return new TaskResponse(
                task.row(),
                task.kind(),
                task.processType(),
                task.releaseId(),
                task.deployId(),
                task.timeout().toSeconds(),
                task.scheduledFor(),
                task.reason(),
                task.status(),
                task.instanceId(),
                task.nodeId(),
                task.startedAt(),
                task.finishedAt(),
                task.exitCode(),
                outage == null ? task.reasonCode() : outage.reasonCode(),
                outage == null ? task.detail() : outage.describe() + ", so the task may no longer be running",
                task.command());
    }
}
