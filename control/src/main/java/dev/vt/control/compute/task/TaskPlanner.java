package dev.vt.control.compute.task;

import dev.vt.scheduler.view.InstanceStatus;
import dev.vt.scheduler.view.Reasons;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides the next step of an unfinished task. Pure. */
final class TaskPlanner {
    static final String CANCELLED = "cancelled";
    static final String TIMEOUT = "timeout";
    static final String NODE_LOST = "node_lost";
    static final String PREVIOUS_RELEASE_COMMAND = "previous_release_command";

    /** How long a task waits for a node, for capacity or for quota. */
    static final Duration MAX_WAIT = Duration.ofMinutes(5);

    /** The newest report about a task's instance. */
    record Report(
            InstanceStatus status,
            @Nullable String reason,
            @Nullable String detail,
            @Nullable Integer exitCode) {}

    /**
     * The state that the next step depends on.
     *
     * @param report null while the task is pending
     * @param predecessor a task that must end before this one starts
     */
    record Facts(
            @Nullable Report report,
            boolean nodeLost,
            boolean envDeleted,
            @Nullable String predecessor,
            Instant now) {}

    sealed interface Step {
        record Wait() implements Step {}

        /** Find a node; if there is none, {@link #blocked} has the next step. */
        record Place() implements Step {}

        record Append(TaskEvent event) implements Step {}
    }

    private TaskPlanner() {}

    static Step next(Task task, Facts facts) {
        Report report = facts.report();
        if (report != null && (report.status() == InstanceStatus.STOPPED || report.status() == InstanceStatus.FAILED)) {
            return new Step.Append(result(task, report));
        }
        if (report != null && facts.nodeLost()) {
            return new Step.Append(nodeLost(task));
        }
        if (task.stopping()) {
            return new Step.Wait();
        }
        if (facts.envDeleted()) {
            return new Step.Append(cancel(task, "cancelled because the environment was deleted"));
        }
        if (report != null) {
            return facts.now().isBefore(task.deadline())
                    ? new Step.Wait()
                    : new Step.Append(new TaskEvent.StopRequested(
                            TIMEOUT, "timed out after " + task.timeout().toSeconds() + " s"));
        }
        return facts.predecessor() == null
                ? new Step.Place()
                : waitFor(task, PREVIOUS_RELEASE_COMMAND, "release command " + facts.predecessor() + " has not ended");
    }

    /** The next step of a task that no node can take now. */
    static Step blocked(Task task, String reason, String detail, Instant now) {
        return now.isBefore(task.row().createdAt().plus(MAX_WAIT))
                ? waitFor(task, reason, detail)
                : new Step.Append(failed(null, reason, "could not start: " + detail));
    }

    /** The event that cancels an unfinished task. */
    static TaskEvent cancel(Task task, String detail) {
        return task.status() == TaskStatus.PENDING
                ? new TaskEvent.Finished(TaskStatus.CANCELLED, null, CANCELLED, detail)
                : new TaskEvent.StopRequested(CANCELLED, detail);
    }

    private static Step waitFor(Task task, String reason, String detail) {
        return reason.equals(task.reasonCode()) && detail.equals(task.detail())
                ? new Step.Wait()
                : new Step.Append(new TaskEvent.Blocked(reason, detail));
    }

    private static TaskEvent.Finished result(Task task, Report report) {
        Integer code = report.exitCode();
        String reason = Objects.requireNonNullElse(report.reason(), "");
        // A node reports no reason for an instance that it was asked to stop.
        if (reason.isEmpty() && task.stopping()) {
            TaskStatus status = CANCELLED.equals(task.reasonCode()) ? TaskStatus.CANCELLED : TaskStatus.FAILED;
            return new TaskEvent.Finished(status, code, task.reasonCode(), task.detail());
        }
        if (reason.equals(Reasons.NODE_OFFLINE)) {
            return nodeLost(task);
        }
        if (reason.equals("oom_killed")) {
            return failed(code, reason, "was killed because it ran out of memory");
        }
        if (code == null) {
            String cause = reason.isEmpty() ? "no reason reported" : reason;
            String detail = report.detail() == null ? cause : cause + ": " + report.detail();
            return reason.isEmpty() || reason.equals(Reasons.EXITED)
                    ? failed(
                            null,
                            "interrupted",
                            "was interrupted: its instance ended without an exit code (" + detail + ")")
                    : failed(null, reason, "could not start (" + detail + ")");
        }
        if (code == 0) {
            return new TaskEvent.Finished(TaskStatus.SUCCEEDED, 0, null, null);
        }
        return "exec_failed".equals(report.detail())
                ? failed(code, "exec_failed", "could not be executed (exit code " + code + ")")
                : failed(code, Reasons.EXITED, "exited with code " + code);
    }

    private static TaskEvent.Finished nodeLost(Task task) {
        return failed(null, NODE_LOST, "lost its node " + task.nodeId() + "; the result is unknown");
    }

    private static TaskEvent.Finished failed(@Nullable Integer exitCode, String reason, String detail) {
        return new TaskEvent.Finished(TaskStatus.FAILED, exitCode, reason, detail);
    }
}
