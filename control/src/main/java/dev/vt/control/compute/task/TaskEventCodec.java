package dev.vt.control.compute.task;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.compute.placement.TaskInstances;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;

/** Converts task events to and from their stored form. Every form ever written has a golden file. */
final class TaskEventCodec {
    static final String CREATED = "task.created";
    static final String BLOCKED = "task.blocked";
    static final String STARTED = "task.started";
    static final String STOP_REQUESTED = "task.stop_requested";
    static final String FINISHED = "task.finished";

    private TaskEventCodec() {}

    static NewEvent encode(String taskId, Owner owner, TaskEvent event) {
        return new NewEvent(Task.key(taskId), type(event), owner, (ObjectNode) Json.toTree(event));
    }

    private static String type(TaskEvent event) {
        return switch (event) {
            case TaskEvent.Created _ -> CREATED;
            case TaskEvent.Blocked _ -> BLOCKED;
            case TaskEvent.Started _ -> STARTED;
            case TaskEvent.StopRequested _ -> STOP_REQUESTED;
            case TaskEvent.Finished _ -> FINISHED;
            case TaskEvent.Pruned _ -> TaskInstances.PRUNED;
        };
    }

    /** @throws IllegalArgumentException on a type that is not a task's */
    static TaskEvent parse(String type, JsonNode payload) {
        return switch (type) {
            case CREATED -> Json.convert(payload, TaskEvent.Created.class);
            case BLOCKED -> Json.convert(payload, TaskEvent.Blocked.class);
            case STARTED -> Json.convert(payload, TaskEvent.Started.class);
            case STOP_REQUESTED -> Json.convert(payload, TaskEvent.StopRequested.class);
            case FINISHED -> Json.convert(payload, TaskEvent.Finished.class);
            case TaskInstances.PRUNED -> Json.convert(payload, TaskEvent.Pruned.class);
            default -> throw new IllegalArgumentException("not a task event: " + type);
        };
    }
}
