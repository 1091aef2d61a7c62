package dev.vt.control.compute.task;

import dev.vt.control.compute.instance.Instances;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.ShortName;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of a task. Each record is the payload of its event. */
sealed interface TaskEvent {
    EventCodec<TaskEvent> CODEC = EventCodec.of(TaskEvent.class, "task");

    String FINISHED = "task.finished";

    /**
     * The task was created.
     *
     * @param envName selects the manifest's overrides
     * @param command redacted; empty for the process's own
     * @param scheduledFor RFC 3339; absent unless a schedule created the task
     * @param reason the user's justification, redacted
     */
    @EventType("task.created")
    record Created(
            TaskKind kind,
            @ShortName String processType,
            @Ref("id") @Text(min = 1, max = 64) String releaseId,
            String envName,
            @Size(max = 64) List<String> command,
            @Range(min = 1) int timeoutSeconds,
            @Ref("id") @Text(min = 1, max = 64) @Nullable String deployId,
            @Nullable String scheduledFor,
            @Nullable String reason)
            implements TaskEvent {
        public Created {
            command = List.copyOf(command);
        }
    }

    /** The task cannot start yet. */
    @EventType("task.blocked")
    record Blocked(
            @Ref("reason_code") @Text(min = 1, max = 200) String reasonCode,
            @Ref("detail") @Text(max = 1000) String detail)
            implements TaskEvent {}

    @EventType("task.started")
    record Started(
            @Ref("id") @Text(min = 1, max = 64) String instanceId,
            @Ref("id") @Text(min = 1, max = 64) String nodeId) implements TaskEvent {}

    /** A stop was requested. The reason becomes the task's result, unless the command exits first. */
    @EventType("task.stop_requested")
    record StopRequested(
            @Ref("reason_code") @Text(min = 1, max = 200) String reasonCode,
            @Ref("detail") @Text(max = 1000) String detail)
            implements TaskEvent {}

    /**
     * The task ended.
     *
     * @param exitCode absent if the command did not start, or its result is unknown
     */
    @EventType(FINISHED)
    record Finished(
            @OneOf({"succeeded", "failed", "cancelled", "skipped"})
            TaskStatus status,

            @Nullable Integer exitCode,

            @Ref("reason_code") @Text(min = 1, max = 200) @Nullable
            String reasonCode,

            @Ref("detail") @Text(max = 1000) @Nullable String detail)
            implements TaskEvent {}

    /** The task and its instance are removed from the views. */
    @EventType(Instances.TASK_PRUNED)
    record Pruned(
            @Ref("id") @Text(min = 1, max = 64) @Nullable String instanceId) implements TaskEvent {}
}
