package dev.vt.control.compute.task;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.RunningOperation;
import dev.vt.control.framework.overview.Subject;
import java.util.List;

/** Reports the schedules whose last run failed, and the unfinished tasks. Thread-safe. */
record TaskOverview(TaskQueries queries) {
    private static final Access READ = Access.org("envs:read");

    List<OverviewSource> sources() {
        return List.of(
                OverviewSource.problems("scheduled tasks", READ, this::problems),
                OverviewSource.operations("tasks", READ, this::operations));
    }

    private List<ActiveProblem> problems() {
        return queries.lastRunsThatFailed().stream()
                .filter(task -> queries.deployedEnvName(task.envId(), task.processType())
                        .isPresent())
                .map(task -> ActiveProblem.error(
                        "scheduled_task_failed",
                        Subject.env(task.owner()),
                        "the last scheduled run of " + task.processType() + " failed",
                        ActiveProblem.cause(task.detail(), task.reasonCode()),
                        "vt tasks logs " + task.id()))
                .toList();
    }

    private List<RunningOperation> operations() {
        return queries.unfinished().stream()
                .map(task -> new RunningOperation(
                        task.id(),
                        RunningOperation.Kind.TASK,
                        switch (task.kind()) {
                            case RELEASE -> "release_command";
                            case RUN -> "run";
                            case SCHEDULED -> "scheduled_run";
                        },
                        Subject.env(task.owner()),
                        task.status() == TaskStatus.PENDING,
                        task.detail(),
                        task.row().createdAt(),
                        "vt tasks describe " + task.id()))
                .toList();
    }
}
