package dev.vt.control.compute.task;

import dev.vt.control.apps.desired.DesiredRelease;
import dev.vt.control.compute.instance.ScheduledProcesses;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.kernel.Problem;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Creates the runs of scheduled processes. The last handled time is in the log, so a restart or a new leader repeats none. Runs on
 * its reconciler thread only.
 */
final class ScheduleReconciler implements Reconciler {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** Times before a deploy do not count, except one that came just before it and may not have been handled yet. */
    private static final Duration DEPLOY_MARGIN = Duration.ofSeconds(10);

    private final ScheduledProcesses processes;
    private final TaskQueries queries;
    private final Tasks tasks;
    private final SystemMutations mutations;
    private final Clock clock;

    /** The start of the minute after the last complete pass. */
    private volatile Instant nextPass = Instant.EPOCH;

    ScheduleReconciler(
            ScheduledProcesses processes, TaskQueries queries, Tasks tasks, SystemMutations mutations, Clock clock) {
        this.processes = processes;
        this.queries = queries;
        this.tasks = tasks;
        this.mutations = mutations;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "schedules";
    }

    @Override
    public Duration period() {
        Duration wait = Duration.between(clock.instant(), nextPass);
        return wait.isPositive() && wait.compareTo(MINUTE) <= 0 ? wait.plusMillis(1) : RETRY;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals(DesiredRelease.EVENT);
    }

    @Override
    public ReconcileReport reconcile() {
        Instant started = clock.instant();
        List<ScheduledProcesses.Entry> all = processes.all();
        int changed = 0;
        List<String> problems = new ArrayList<>();
        for (ScheduledProcesses.Entry process : all) {
            switch (mutations.asSystem("schedules", draft -> createIfDue(draft, process))) {
                case SystemMutations.Outcome.Applied _ -> changed++;
                case SystemMutations.Outcome.Unchanged _ -> {}
                case SystemMutations.Outcome.Refused(Problem problem) ->
                    problems.add(process.envId() + "/" + process.processType() + ": "
                            + problem.code().code());
            }
        }
        if (problems.isEmpty()) {
            nextPass = started.truncatedTo(ChronoUnit.MINUTES).plus(MINUTE);
        }
        return new ReconcileReport(all.size(), changed, problems);
    }

    private void createIfDue(Draft draft, ScheduledProcesses.Entry process) {
        TaskQueries.ScheduleRow row = queries.schedule(process.envId(), process.processType());
        Instant handled = row.handledUntil();
        Instant after = handled == null
                ? process.deployedAt()
                : Collections.max(List.of(handled, process.deployedAt().minus(DEPLOY_MARGIN)));
        if (process.schedule().next(after).isAfter(draft.now())) {
            return;
        }
        String running = queries.activeRun(process.envId(), process.processType(), draft.now())
                .map(Task::id)
                .orElse(null);
        SchedulePlanner.due(process.schedule(), after, draft.now(), running).ifPresent(due -> {
            String id = draft.newId("task");
            TaskEvent.Created created = new TaskEvent.Created(
                    TaskKind.SCHEDULED,
                    process.processType(),
                    process.releaseId(),
                    process.envName(),
                    List.of(),
                    Math.toIntExact(process.timeout().toSeconds()),
                    null,
                    due.scheduledFor().toString(),
                    null);
            draft.require(row.unchanged());
            TaskEvent.Finished skipped = due.skipped();
            if (skipped == null) {
                tasks.create(draft, id, process.owner(), created, List.of());
            } else {
                draft.expect(Task.key(id), 0)
                        .append(TaskEvent.CODEC.encode(Task.key(id), process.owner(), created))
                        .append(TaskEvent.CODEC.encode(Task.key(id), process.owner(), skipped));
            }
        });
    }
}
