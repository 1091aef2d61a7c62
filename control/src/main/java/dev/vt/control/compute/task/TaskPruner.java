package dev.vt.control.compute.task;

import dev.vt.control.compute.instance.Instances;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.util.List;

/** Removes the oldest finished tasks from the views. Runs on its reconciler thread only. */
final class TaskPruner implements Reconciler {
    private static final Duration PERIOD = Duration.ofMinutes(10);
    private static final int MAX_BATCH = 50;

    private final TaskQueries queries;
    private final Tasks tasks;
    private final SystemMutations mutations;

    TaskPruner(TaskQueries queries, Tasks tasks, SystemMutations mutations) {
        this.queries = queries;
        this.tasks = tasks;
        this.mutations = mutations;
    }

    @Override
    public String name() {
        return "task-history";
    }

    @Override
    public Duration period() {
        return PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals(Tasks.FINISHED)
                || eventType.equals(Instances.TASK_PRUNED)
                || eventType.equals("env.deleted");
    }

    @Override
    public ReconcileReport reconcile() {
        List<Task> expired = queries.expired(MAX_BATCH);
        SystemMutations.Outcome outcome = mutations.asSystem(
                "tasks",
                draft -> expired.forEach(task -> tasks.append(draft, task, new TaskEvent.Pruned(task.instanceId()))));
        return outcome instanceof SystemMutations.Outcome.Refused(Problem problem)
                ? new ReconcileReport(expired.size(), 0, List.of(problem.code().code()))
                : new ReconcileReport(expired.size(), expired.size(), List.of());
    }
}
