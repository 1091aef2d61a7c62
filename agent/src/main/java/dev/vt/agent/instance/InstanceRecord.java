package dev.vt.agent.instance;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.api.node.NodeHoldings;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.api.node.SleepStatus;
import dev.vt.api.node.WorkloadSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The persisted state of one instance, {@code objects/instance/<id>.json}. It is enough to recover from a crash of the
 * agent or the host.
 *
 * @param desired the newest assignment; its workload never changes
 * @param named whether the active plan contains the instance; if not, the file is deleted once the final status is
 *     acknowledged
 * @param boot the current or last boot
 * @param reported the last status put in the outbox
 * @param acknowledged whether a server has stored that status
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
record InstanceRecord(
        Assignment desired,
        boolean named,
        Phase phase,
        @Nullable BootRecord boot,
        RestartHistory history,
        @Nullable ReportedStatus reported,
        boolean acknowledged,
        @Nullable SleepRecord sleep) {
    /** For an instance that has never slept. */
    InstanceRecord(
            Assignment desired,
            boolean named,
            Phase phase,
            @Nullable BootRecord boot,
            RestartHistory history,
            @Nullable ReportedStatus reported,
            boolean acknowledged) {
        this(desired, named, phase, boot, history, reported, acknowledged, null);
    }

    static InstanceRecord allocated(Assignment assignment) {
        return new InstanceRecord(assignment, true, Phase.ALLOCATED, null, RestartHistory.NONE, null, false);
    }

    String id() {
        return desired.instanceId();
    }

    NodeHoldings.HeldInstance held() {
        WorkloadSpec spec = workload();
        ReportedStatus status = ReportedStatus.of(this);
        return new NodeHoldings.HeldInstance(
                id(),
                spec.envId(),
                spec.processType(),
                spec.groupSpecHash(),
                spec.deployId(),
                spec.network().address(),
                !spec.mounts().isEmpty() || spec.process().sharesVolumes(),
                status.status(),
                status.reason(),
                status.bootId(),
                status.restartCount(),
                status.exitCode());
    }

    boolean wantsToRun() {
        return named && (desired.desiredState() == DesiredState.RUNNING || wantsToPause());
    }

    boolean maySleep() {
        return desired.workload() != null && workload().lifecycle().sleepAfterS() > 0;
    }

    SleepStatus.State sleepState() {
        return sleep == null ? SleepStatus.State.AWAKE : sleep.state();
    }

    /** Whether the node holds the instance's connections until it can serve them, so that it remains a backend. */
    boolean isDormant() {
        return sleepState() != SleepStatus.State.AWAKE
                && wantsToRun()
                && switch (phase) {
                    case ALLOCATED, PREPARING, BOOTING, STARTING, READY, STOPPING, SLEEPING -> true;
                    // A snapshot has its volume for the moment.
                    case BACKOFF -> history.detail().equals("busy");
                    case UNREADY, PAUSED, MOVING, DRAINING, FAILED, STOPPED -> false;
                };
    }

    boolean wantsToPause() {
        return named && desired.desiredState() == DesiredState.PAUSED;
    }

    /**
     * Returns the workload. Every instance with an actor has one, because assignments without it are rejected earlier.
     */
    WorkloadSpec workload() {
        return Objects.requireNonNull(desired.workload());
    }

    /** Returns the boot. Call only in a phase that has one. */
    BootRecord requireBoot() {
        BootRecord current = boot;
        if (current == null) {
            throw new IllegalStateException("phase " + phase + " without a boot");
        }
        return current;
    }

    /** Returns how long the workload may take to exit after the stop signal. */
    Duration stopGrace() {
        boolean planned = !wantsToRun() && desired.drainGraceS() > 0;
        return Duration.ofSeconds(
                planned ? desired.drainGraceS() : workload().lifecycle().stopGraceS());
    }

    /** Records that the guest has started the workload. */
    InstanceRecord started(long nowMs, Map<String, Long> guestMarks) {
        Map<String, Long> marks = new HashMap<>();
        guestMarks.forEach((name, at) -> marks.put("guest." + name, at));
        return withBoot(requireBoot().started(nowMs).marked("started", nowMs).withMarks(marks))
                .withPhase(Phase.STARTING);
    }

    InstanceRecord ready(long nowMs) {
        return withBoot(requireBoot().ready(nowMs).marked("ready", nowMs))
                .withHistory(history.recovered())
                .withPhase(Phase.READY);
    }

    InstanceRecord unready(ReadinessFailure why) {
        return withBoot(requireBoot().ready(null))
                .withHistory(history.withReason(why.reason(), why.detail()))
                .withPhase(Phase.UNREADY);
    }

    InstanceRecord withDesired(Assignment assignment, boolean nowNamed) {
        return new InstanceRecord(assignment, nowNamed, phase, boot, history, reported, acknowledged, sleep);
    }

    InstanceRecord withPhase(Phase next) {
        return new InstanceRecord(desired, named, next, boot, history, reported, acknowledged, sleep);
    }

    InstanceRecord withBoot(@Nullable BootRecord next) {
        return new InstanceRecord(desired, named, phase, next, history, reported, acknowledged, sleep);
    }

    InstanceRecord withHistory(RestartHistory next) {
        return new InstanceRecord(desired, named, phase, boot, next, reported, acknowledged, sleep);
    }

    InstanceRecord withReported(ReportedStatus status) {
        return new InstanceRecord(desired, named, phase, boot, history, status, false, sleep);
    }

    InstanceRecord withAcknowledged() {
        return new InstanceRecord(desired, named, phase, boot, history, reported, true, sleep);
    }

    InstanceRecord withSleep(SleepRecord next) {
        return new InstanceRecord(desired, named, phase, boot, history, reported, acknowledged, next);
    }
}
