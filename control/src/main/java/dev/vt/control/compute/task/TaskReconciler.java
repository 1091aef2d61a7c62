package dev.vt.control.compute.task;

import dev.vt.control.apps.env.Envs;
import dev.vt.control.compute.instance.Instance;
import dev.vt.control.compute.placement.TaskInstances;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.kernel.GuestTools;
import dev.vt.kernel.Problem;
import dev.vt.scheduler.placement.Placement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes each unfinished task one step further, as {@link TaskPlanner} decides. Runs on its reconciler thread only. */
final class TaskReconciler implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(TaskReconciler.class);
    private static final Duration IDLE_PERIOD = Duration.ofMinutes(1);

    /** Timeouts pass without an event. */
    private static final Duration BUSY_PERIOD = Duration.ofSeconds(1);

    private final TaskQueries queries;
    private final Tasks tasks;
    private final TaskInstances placement;
    private final Envs envs;
    private final SystemMutations mutations;
    private volatile boolean busy;

    TaskReconciler(TaskQueries queries, Tasks tasks, TaskInstances placement, Envs envs, SystemMutations mutations) {
        this.queries = queries;
        this.tasks = tasks;
        this.placement = placement;
        this.envs = envs;
        this.mutations = mutations;
    }

    @Override
    public String name() {
        return "tasks";
    }

    @Override
    public Duration period() {
        return busy ? BUSY_PERIOD : IDLE_PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("task.")
                || (busy && (eventType.equals("instance.status_changed") || eventType.startsWith("node.")));
    }

    @Override
    public ReconcileReport reconcile() {
        List<Task> unfinished = queries.unfinished();
        busy = !unfinished.isEmpty();
        Set<String> lostNodes = busy ? placement.lostNodes() : Set.of();
        int changed = 0;
        List<String> problems = new ArrayList<>();
        for (Task task : unfinished) {
            switch (mutations.asSystem("tasks", draft -> advance(draft, task.id(), lostNodes))) {
                case SystemMutations.Outcome.Applied _ -> changed++;
                case SystemMutations.Outcome.Unchanged _ -> {}
                case SystemMutations.Outcome.Refused(Problem problem) ->
                    problems.add(task.id() + ": " + problem.code().code());
            }
        }
        return new ReconcileReport(unfinished.size(), changed, problems);
    }

    /** Reads the task again, because an attempt is repeated when it lost a race. */
    private void advance(Draft draft, String id, Set<String> lostNodes) {
        tasks.find(id)
                .filter(task -> !task.status().isFinal())
                .ifPresent(task -> take(draft, task, TaskPlanner.next(task, facts(task, lostNodes, draft.now()))));
    }

    private void take(Draft draft, Task task, TaskPlanner.Step step) {
        switch (step) {
            case TaskPlanner.Step.Wait() -> {}
            case TaskPlanner.Step.Place() -> place(draft, task);
            case TaskPlanner.Step.Append(TaskEvent event) -> {
                log.info("task changes task={} event={}", task.id(), event);
                tasks.append(draft, task, event);
            }
        }
    }

    private void place(Draft draft, Task task) {
        TaskInstances.Wanted wanted = new TaskInstances.Wanted(
                task.id(),
                task.owner(),
                task.releaseId(),
                task.envName(),
                task.processType(),
                task.command().equals(GuestTools.IDLE));
        TaskInstances.Offer offer = placement.place(wanted);
        switch (offer.placement()) {
            case Placement.Blocked(String reason, String detail) ->
                take(draft, task, TaskPlanner.blocked(task, reason, detail, draft.now()));
            case Placement.Placed placed -> {
                String instanceId = placement.allocate(draft, wanted, placed, offer);
                take(draft, task, new TaskPlanner.Step.Append(new TaskEvent.Started(instanceId, placed.nodeId())));
            }
        }
    }

    private TaskPlanner.Facts facts(Task task, Set<String> lostNodes, Instant now) {
        Optional<Instance> instance = tasks.instance(task);
        boolean envDeleted = envs.find(
                        new OrgScope(Objects.requireNonNull(task.row().orgId())), task.envId())
                .map(env -> env.row().deleted())
                .orElse(true);
        // Two migrations of one environment must not run concurrently.
        Optional<Task> predecessor = task.kind() == TaskKind.RELEASE && instance.isEmpty()
                ? queries.executing(task.envId(), TaskKind.RELEASE, now).stream()
                        .findFirst()
                : Optional.empty();
        return new TaskPlanner.Facts(
                instance.map(each -> new TaskPlanner.Report(
                                each.status(), each.statusReason(), each.detail(), each.exitCode()))
                        .orElse(null),
                instance.map(Instance::nodeId).filter(lostNodes::contains).isPresent(),
                envDeleted,
                predecessor.map(Task::id).orElse(null),
                now);
    }
}
