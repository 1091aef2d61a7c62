package dev.vt.control.compute.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.compute.task.TaskPlanner.Facts;
import dev.vt.control.compute.task.TaskPlanner.Report;
import dev.vt.control.compute.task.TaskPlanner.Step;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.scheduler.view.InstanceStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskPlannerTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final Report ALIVE = new Report(InstanceStatus.READY, null, null, null);
    private static final Task PENDING = task(TaskStatus.PENDING, null);
    private static final Task RUNNING = task(TaskStatus.RUNNING, null);

    private static Task task(TaskStatus status, @Nullable String stopReason) {
        return new Task(
                new AggregateRow("task_1", "org_1", "prj_1", "app_1", "env_1", 1, START, START, null, 1),
                TaskKind.RUN,
                "web",
                "rel_1",
                "prod",
                List.of("true"),
                Duration.ofSeconds(60),
                null,
                null,
                null,
                status,
                stopReason != null,
                "inst_1",
                "node_1",
                START,
                null,
                null,
                stopReason,
                stopReason);
    }

    private static String summary(Step step) {
        return switch (step) {
            case Step.Append(TaskEvent.Finished end) ->
                end.status().word() + " " + end.reasonCode() + " " + end.exitCode();
            case Step.Append(TaskEvent.StopRequested stop) -> "stop " + stop.reasonCode();
            case Step.Append(TaskEvent.Blocked blocked) -> "blocked " + blocked.reasonCode();
            default -> step.getClass().getSimpleName();
        };
    }

    private static String next(Task task, Facts facts) {
        return summary(TaskPlanner.next(task, facts));
    }

    @ParameterizedTest
    @CsvSource({
        ", STOPPED, exited, 0, succeeded null 0",
        ", STOPPED, exited, 3, failed exited 3",
        ", STOPPED, oom_killed, 0, failed oom_killed 0",
        ", STOPPED, exited, , failed interrupted null",
        ", STOPPED, node_offline, , failed node_lost null",
        ", FAILED, image_pull_failed, , failed image_pull_failed null",
        "timeout, STOPPED, , 0, failed timeout 0",
        "cancelled, STOPPED, , 143, cancelled cancelled 143",
        "cancelled, STOPPED, exited, 0, succeeded null 0"
    })
    void theLastReportDecidesTheResult(
            @Nullable String stop,
            InstanceStatus status,
            @Nullable String reason,
            @Nullable Integer code,
            String result) {
        Facts facts = new Facts(new Report(status, reason, null, code), false, false, null, START);

        assertThat(next(task(TaskStatus.RUNNING, stop), facts)).isEqualTo(result);
    }

    @Test
    void aTaskIsStoppedOnceAtItsTimeout() {
        Facts late = new Facts(ALIVE, false, false, null, START.plusSeconds(60));

        assertThat(next(RUNNING, new Facts(ALIVE, false, false, null, START.plusSeconds(59))))
                .isEqualTo("Wait");
        assertThat(next(RUNNING, late)).isEqualTo("stop timeout");
        assertThat(next(task(TaskStatus.RUNNING, "timeout"), late)).isEqualTo("Wait");
    }

    @Test
    void deletingTheEnvironmentCancelsItsTasks() {
        assertThat(next(RUNNING, new Facts(ALIVE, false, true, null, START))).isEqualTo("stop cancelled");
        assertThat(next(PENDING, new Facts(null, false, true, null, START))).isEqualTo("cancelled cancelled null");
    }

    @Test
    void aWaitingTaskIsUpdatedOnlyWhenItsDetailChanges() {
        Task waiting = task(TaskStatus.PENDING, "full");

        assertThat(TaskPlanner.blocked(waiting, "full", "full", START)).isEqualTo(new TaskPlanner.Step.Wait());
        assertThat(summary(TaskPlanner.blocked(waiting, "full", "other", START)))
                .isEqualTo("blocked full");
    }

    @Test
    void aRunningTaskShowsThatItsNodeDoesNotReport() {
        var outages = Map.of("node_1", new NodeOutage("node_1", "fra-1", NodeOutage.Kind.SUSPECT));
        Task running = task(TaskStatus.RUNNING, null);
        Task finished = task(TaskStatus.SUCCEEDED, null);

        assertThat(TaskResponse.of(running, outages).reasonCode()).isEqualTo("node_suspect");
        assertThat(TaskResponse.of(running, outages).detail()).startsWith("node fra-1 is suspect");
        assertThat(TaskResponse.of(running).reasonCode()).isEqualTo(running.reasonCode());
        assertThat(TaskResponse.of(finished, outages)).isEqualTo(TaskResponse.of(finished));
    }

    @Test
    void aTaskWaitsFiveMinutesForANode() {
        assertThat(summary(TaskPlanner.blocked(PENDING, "no_capacity_memory", "full", START.plusSeconds(299))))
                .isEqualTo("blocked no_capacity_memory");
        assertThat(summary(TaskPlanner.blocked(PENDING, "no_capacity_memory", "full", START.plusSeconds(300))))
                .isEqualTo("failed no_capacity_memory null");
    }
}
