package dev.vt.control.compute.task;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of a task. Each record is the payload of its event. */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
sealed interface TaskEvent {
    /**
     * The task was created.
     *
     * @param envName selects the manifest's overrides
     * @param command redacted; empty for the process's own
     * @param scheduledFor RFC 3339; absent unless a schedule created the task
     * @param reason the user's justification, redacted
     */
    record Created(
            TaskKind kind,
            String processType,
            String releaseId,
            String envName,
            List<String> command,
            int timeoutSeconds,
            @Nullable String deployId,
            @Nullable String scheduledFor,
            @Nullable String reason)
            implements TaskEvent {
        public Created {
            command = List.copyOf(command);
        }
    }

    /** The task cannot start yet. */
    record Blocked(String reasonCode, String detail) implements TaskEvent {}

    record Started(String instanceId, String nodeId) implements TaskEvent {}

    /** A stop was requested. The reason becomes the task's result, unless the command exits first. */
    record StopRequested(String reasonCode, String detail) implements TaskEvent {}

    /**
     * The task ended.
     *
     * @param exitCode absent if the command did not start, or its result is unknown
     */
    record Finished(
            TaskStatus status,
            @Nullable Integer exitCode,
            @Nullable String reasonCode,
            @Nullable String detail) implements TaskEvent {}

    /** The task and its instance are removed from the views. */
    record Pruned(@Nullable String instanceId) implements TaskEvent {}
}
