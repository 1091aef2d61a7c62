package dev.vt.control.compute.task;

import dev.vt.control.apps.env.Env;
import dev.vt.control.compute.exec.ArgvRedaction;
import dev.vt.control.compute.instance.Instance;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.placement.TaskInstances;
import dev.vt.control.compute.workload.TaskCommands;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Owner;
import dev.vt.manifest.ReleaseCommand;
import dev.vt.manifest.secrets.SecretBundle;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/** The facade for tasks, and the only writer of their events. Thread-safe. */
public final class Tasks {
    public static final String FINISHED = TaskEvent.FINISHED;

    static final int MAX_WORDS = 64;

    private final TaskQueries queries;
    private final TaskCommands commands;
    private final Instances instances;
    private final TaskInstances placement;

    public Tasks(StateReader state, TaskCommands commands, Instances instances, TaskInstances placement) {
        this.queries = new TaskQueries(state);
        this.commands = commands;
        this.instances = instances;
        this.placement = placement;
    }

    /** Returns the releases of the tasks that have not finished. */
    public static Set<String> releaseIds(Handle handle) {
        return handle.createQuery("SELECT DISTINCT release_id FROM tasks WHERE finished_at IS NULL")
                .mapTo(String.class)
                .set();
    }

    /** Empty if the task was pruned. */
    public Optional<Task> find(String id) {
        return queries.find(id);
    }

    /** Adds the task of a deploy's release command to the draft. */
    public void createRelease(
            Draft draft, String id, Env env, String releaseId, String deployId, ReleaseCommand command) {
        List<String> shown = ArgvRedaction.redact(command.argv(), SecretBundle.empty()).stream()
                .limit(MAX_WORDS)
                .toList();
        TaskEvent.Created created = new TaskEvent.Created(
                TaskKind.RELEASE,
                command.process(),
                releaseId,
                env.name(),
                shown,
                command.timeoutSeconds(),
                deployId,
                null,
                null);
        create(draft, id, env.owner(), created, command.argv());
    }

    /** Cancels a task that has not started; one that has is left to finish. */
    public void cancelIfPending(Draft draft, String id, String detail) {
        find(id).filter(task -> task.status() == TaskStatus.PENDING)
                .ifPresent(task -> append(draft, task, TaskPlanner.cancel(task, detail)));
    }

    /** @param argv not redacted */
    void create(Draft draft, String id, Owner owner, TaskEvent.Created created, List<String> argv) {
        draft.expect(Task.key(id), 0).append(TaskEvent.CODEC.encode(Task.key(id), owner, created));
        commands.store(draft, id, argv);
    }

    /** Adds an event to the draft, together with what it implies for the task's instance and stored command. */
    void append(Draft draft, Task task, TaskEvent event) {
        draft.expect(Task.key(task.id()), task.row().resourceVersion())
                .append(TaskEvent.CODEC.encode(Task.key(task.id()), task.owner(), event));
        switch (event) {
            case TaskEvent.StopRequested stop -> stopInstance(draft, task, "task_" + stop.reasonCode());
            case TaskEvent.Finished _ -> {
                stopInstance(draft, task, "task_finished");
                commands.delete(draft, task.id());
            }
            case TaskEvent.Created _, TaskEvent.Blocked _, TaskEvent.Started _, TaskEvent.Pruned _ -> {}
        }
    }

    Optional<Instance> instance(Task task) {
        return Optional.ofNullable(task.instanceId()).flatMap(instances::find);
    }

    private void stopInstance(Draft draft, Task task, String reason) {
        instance(task).ifPresent(instance -> placement.stop(draft, instance, reason));
    }
}
