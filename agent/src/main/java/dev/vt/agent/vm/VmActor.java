package dev.vt.agent.vm;

import dev.vt.agent.actor.Mailbox;
import dev.vt.agent.actor.Timeline;
import dev.vt.agent.diskjob.JobReport;
import dev.vt.agent.diskjob.JobResult;
import dev.vt.agent.diskjob.JobThread;
import dev.vt.agent.instance.Instances;
import dev.vt.agent.instance.ReportedStatus;
import dev.vt.agent.state.StateFiles;
import dev.vt.api.node.GuestSetup;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.PlannedVm.Operation;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.kernel.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives one standalone VM on its own virtual thread, and ensures that at most one run uses its disk at a time. An
 * instance actor executes each run; this actor receives the run's statuses and reports the VM's status to the servers.
 */
final class VmActor {
    private static final Logger log = LoggerFactory.getLogger(VmActor.class);
    private static final Duration RUN_REMOVAL_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    /** A message to a VM's actor. Each replaces an older one of its kind, so senders never block. */
    private sealed interface Message {
        record Desire(PlannedVm vm) implements Message {}

        record RunStatus(ReportedStatus status) implements Message {}

        record StatusAcknowledged(VmReport report) implements Message {}

        record OperationFinished(JobThread<Operation> work, JobResult end) implements Message {}

        record ResultAcknowledged(String operationId) implements Message {}

        record BackupEnded() implements Message {}
    }

    private final Path file;
    private final Instances runs;
    private final VmDisks disks;
    private final DiskOperations diskOperations;
    private final Timeline timeline;
    private final VmOutbox outbox;
    private final Mailbox<Message> mailbox;
    private final AtomicReference<VmRecord> record;
    private final BackupRunner backups;
    /** The status of the newest run; null if there is none. Used by the actor's thread. */
    private @Nullable ReportedStatus run;

    /** The running disk operation; null if there is none. Used by the actor's thread. */
    private @Nullable JobThread<Operation> work;

    private volatile boolean finished;

    VmActor(
            Path file,
            Instances runs,
            VmDisks disks,
            DiskOperations diskOperations,
            VmOutbox outbox,
            Timeline timeline,
            VmRecord initial) {
        this.file = file;
        this.runs = runs;
        this.disks = disks;
        this.diskOperations = diskOperations;
        this.timeline = timeline;
        this.outbox = outbox;
        this.mailbox = new Mailbox<>(8, timeline);
        this.record = new AtomicReference<>(initial);
        this.backups = new BackupRunner(
                diskOperations,
                (id, result) -> outbox.report(jobReport(id, result), () -> {}),
                () -> mailbox.replace(Message.BackupEnded.class::isInstance, new Message.BackupEnded()));
    }

    void desire(PlannedVm vm) {
        mailbox.replace(
                old -> old instanceof Message.Desire(PlannedVm other) && other.generation() <= vm.generation(),
                new Message.Desire(vm));
    }

    void onRunStatus(ReportedStatus status) {
        mailbox.replace(Message.RunStatus.class::isInstance, new Message.RunStatus(status));
    }

    /** Returns the lowest epoch of a run that exists on this node or can still start. Any thread may call. */
    int lowestEpoch() {
        // The record is read first: a run that it no longer asks for has been created by then.
        VmRecord known = record();
        PlannedVm wanted = known.desired();
        if (runs.status(known.id())
                .filter(last -> !last.status().equals("stopped"))
                .isPresent()) {
            return Math.min(known.lastEpoch(), wanted.runEpoch());
        }
        boolean mayRun = switch (wanted.desiredState()) {
            case RUNNING, PAUSED -> true;
            case STOPPED, DELETED ->
                wanted.operation() != null && wanted.operation().kind() == Operation.Kind.RECEIVE;
        };
        return wanted.runEpoch() + (mayRun ? 0 : 1);
    }

    boolean isRemoved() {
        return finished;
    }

    void close() {
        mailbox.close();
    }

    VmRecord record() {
        return Objects.requireNonNull(record.get());
    }

    private String id() {
        return record().id();
    }

    void run() throws InterruptedException {
        if (mailbox.isClosed()) {
            return; // closed before the supervisor could restart it
        }
        VmReport lastReport = record().reported();
        if (lastReport != null && record().acknowledged() && isFinal(lastReport)) {
            forget();
            return;
        }
        if (lastReport != null && !record().acknowledged()) {
            send(lastReport);
        }
        VmRecord.Done done = record().done();
        if (done != null && !done.heard()) {
            send(done);
        }
        run = runs.status(id()).orElse(null);
        if (run == null && isMoving()) {
            runs.clear(id());
        } else if (run != null && !isMoving() && !runs.isMoving(id())) {
            report(VmReport.of(id(), record().lastEpoch(), run));
        }
        try {
            while (!finished) {
                backups.yieldTo(record().desired());
                advance();
                settledGuest().ifPresent(guest -> backups.startIfDue(record().desired(), guest));
                Optional<Message> message = mailbox.take(Instant.MAX);
                if (message.isPresent()) {
                    try {
                        handle(message.get());
                    } catch (StateFiles.StateException e) {
                        // The message is not sent again, so retry it once the disk recovers.
                        mailbox.putBack(message.get());
                        throw e;
                    }
                } else if (mailbox.isFinished()) {
                    return;
                }
            }
        } finally {
            shutDown();
        }
    }

    /** Cancels the running disk operation and backup. The next actor repeats them. */
    private void shutDown() {
        JobThread<Operation> running = work;
        work = null;
        try {
            if (running != null) {
                running.cancel();
                running.awaitEnd(SHUTDOWN_TIMEOUT);
            }
            backups.shutDown();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reports an error after the actor failed too often. A running VM is left as it is. */
    void giveUp() {
        report(new VmReport(id(), record().lastEpoch(), "error", "driver_start_failed", "agent_internal", null));
    }

    private void handle(Message message) {
        switch (message) {
            case Message.Desire(PlannedVm wanted) -> {
                VmRecord known = record();
                if (wanted.runEpoch() < known.lastEpoch()) {
                    log.warn(
                            "ignoring vm assignment with a stale epoch vm={} epoch={}",
                            wanted.vmId(),
                            wanted.runEpoch());
                } else if (wanted.generation() >= known.desired().generation()) {
                    boolean stays = isMoving() && wanted.operation() == null;
                    save(known.withDesired(wanted));
                    if (stays
                            && run != null
                            && !runs.isMoving(id())
                            && wanted.desiredState() != PlannedVm.DesiredState.DELETED) {
                        // The migration failed, so report the VM's state on this node.
                        report(VmReport.of(id(), known.lastEpoch(), run));
                    }
                    VmRecord.Done done = known.done();
                    if (done != null && done.heard() && known.hasDone(wanted.operation())) {
                        // The plan still requests the operation, so the server has not recorded the result.
                        send(done);
                    }
                }
            }
            case Message.OperationFinished(JobThread<Operation> ended, JobResult end) ->
                onOperationFinished(ended, end);
            case Message.BackupEnded() -> {}
            case Message.ResultAcknowledged(String operationId) -> {
                VmRecord.Done done = record().done();
                if (done != null && done.operationId().equals(operationId)) {
                    save(record().done(new VmRecord.Done(operationId, done.end(), true)));
                }
            }
            case Message.RunStatus(ReportedStatus status) -> {
                run = status;
                if (isMoving()) {
                    // The node on which the VM resumes reports its status.
                    return;
                }
                report(VmReport.of(id(), record().lastEpoch(), status));
            }
            case Message.StatusAcknowledged(VmReport report) -> {
                if (report.equals(record().reported())) {
                    save(record().withAcknowledged());
                    if (isFinal(report)) {
                        forget();
                    }
                }
            }
        }
    }

    /** A restore may bring the VM back to this node just after its stale copy was deleted. */
    private boolean isFinal(VmReport report) {
        return report.status().equals("deleted") && record().desired().desiredState() == PlannedVm.DesiredState.DELETED;
    }

    private void forget() {
        log.info("vm forgotten vm={}", id());
        StateFiles.delete(file);
        finished = true;
    }

    /** Starts the next step. Its result arrives as a message. */
    private void advance() throws InterruptedException {
        if (finished) {
            return;
        }
        PlannedVm wanted = record().desired();
        if (wanted.diskMade()) {
            disks.expect(wanted.vmId());
        }
        if (wanted.spec() != null && GuestSetup.of(wanted.spec()).iso() == null) {
            runs.eject(wanted.vmId());
        }
        if (reconcileOperation(wanted)) {
            return;
        }
        if (runs.isMoving(wanted.vmId())) {
            if (wanted.desiredState() != PlannedVm.DesiredState.DELETED) {
                runs.stay(wanted.vmId());
            } else if (!runs.leave(wanted.vmId())) {
                log.error("could not confirm the removal of a migrated vm vm={}", wanted.vmId());
                return;
            }
        }
        switch (wanted.desiredState()) {
            case RUNNING -> ensureRun(wanted, DesiredState.RUNNING);
            case PAUSED -> ensureRun(wanted, DesiredState.PAUSED);
            case STOPPED -> {
                if (run != null && !run.status().equals("stopped")) {
                    // Includes a failed run, which might otherwise be retried.
                    desireRun(wanted, DesiredState.STOPPED, null);
                } else if (wanted.runEpoch() > record().lastEpoch()) {
                    cancelStart(wanted);
                }
            }
            case DELETED -> {
                if (endRun(wanted)) {
                    disks.free(wanted.vmId());
                    report(VmReport.of(wanted.vmId(), wanted.runEpoch(), "deleted"));
                }
            }
        }
    }

    /** Returns the state of the guest if it is the desired one and no operation uses the disks. */
    private Optional<DiskOperations.Guest> settledGuest() {
        PlannedVm wanted = record().desired();
        if (work != null || wanted.operation() != null || wanted.runEpoch() != record().lastEpoch()) {
            return Optional.empty();
        }
        String status = run == null ? "stopped" : run.status();
        return Optional.ofNullable(
                switch (wanted.desiredState()) {
                    case RUNNING -> status.equals("ready") ? DiskOperations.Guest.RUNNING : null;
                    case PAUSED -> status.equals("paused") ? DiskOperations.Guest.PAUSED : null;
                    case STOPPED -> status.equals("stopped") ? DiskOperations.Guest.OFF : null;
                    case DELETED -> null;
                });
    }

    private boolean isMoving() {
        Operation operation = record().desired().operation();
        return operation != null
                && (operation.kind() == Operation.Kind.SEND || operation.kind() == Operation.Kind.RECEIVE);
    }

    /** Starts or cancels the planned disk operation. Returns true while it needs exclusive use of the disk. */
    private boolean reconcileOperation(PlannedVm wanted) throws InterruptedException {
        Operation operation = wanted.operation();
        JobThread<Operation> running = work;
        if (running == null) {
            disks.keepSnapshots(wanted, wanted.snapshots());
            if (operation == null || record().hasDone(operation)) {
                // The servers decide where a migrating VM belongs.
                return isMoving();
            }
            if (operation.kind() == Operation.Kind.RESTORE && !endStaleRun(wanted)) {
                return true;
            }
            running = begin(wanted, operation);
        } else if (operation == null
                || !operation.operationId().equals(running.job().operationId())) {
            running.drop();
        }
        return wanted.desiredState() == PlannedVm.DesiredState.DELETED
                || switch (running.job().kind()) {
                    case REVERT, CREATE, SEND, RECEIVE, RESTORE -> true;
                    case SNAPSHOT, CLONE -> false;
                };
    }

    /** Removes any run that still uses the disks that a restore replaces. Returns false while it is stopping. */
    private boolean endStaleRun(PlannedVm wanted) throws InterruptedException {
        return (!runs.isMoving(wanted.vmId()) || runs.leave(wanted.vmId())) && endRun(wanted);
    }

    private JobThread<Operation> begin(PlannedVm wanted, Operation operation) {
        String vmId = wanted.vmId();
        log.info("disk operation started vm={} operation={} kind={}", vmId, operation.operationId(), operation.kind());
        ReportedStatus last = run;
        DiskOperations.Guest guest = last == null || hasEnded(last)
                ? DiskOperations.Guest.OFF
                : last.status().equals("paused") ? DiskOperations.Guest.PAUSED : DiskOperations.Guest.RUNNING;
        AtomicReference<@Nullable JobThread<Operation>> self = new AtomicReference<>();
        JobThread<Operation> next = new JobThread<>(
                operation,
                operation.operationId() + " of " + vmId,
                Instant.MAX,
                diskOperations.permits(operation.kind()),
                diskOperations.of(wanted, operation, guest).withCauses(),
                end -> mailbox.replace(
                        message -> false, new Message.OperationFinished(Objects.requireNonNull(self.get()), end)));
        self.set(next);
        work = next;
        next.start();
        return next;
    }

    private void onOperationFinished(JobThread<Operation> ended, JobResult end) {
        if (ended != work) {
            return;
        }
        work = null;
        Operation operation = ended.job();
        log.info(
                "disk operation finished vm={} operation={} reason={} dropped={}",
                id(),
                operation.operationId(),
                end.reason(),
                ended.isDropped());
        if (!ended.isDropped()) {
            VmRecord.Done done = new VmRecord.Done(operation.operationId(), end, false);
            if (operation.kind() == Operation.Kind.RECEIVE) {
                // If the VM arrived running, that is the run of this epoch.
                run = runs.status(id()).orElse(null);
                save(record().withEpoch(record().desired().runEpoch()));
            }
            save(record().done(done));
            send(done);
        } else if (operation.targetId() != null) {
            // The clone was cancelled. Its target VM is deleted, possibly before the copy finished.
            disks.free(operation.targetId());
            operation.targetDisks().stream()
                    .map(disks::locate)
                    .forEach(copy -> copy.pool().delete(copy.id()));
        }
    }

    private void send(VmRecord.Done done) {
        outbox.report(
                jobReport(done.operationId(), done.end()),
                () -> mailbox.replace(
                        Message.ResultAcknowledged.class::isInstance,
                        new Message.ResultAcknowledged(done.operationId())));
    }

    private JobReport jobReport(String jobId, JobResult end) {
        return new JobReport(jobId, end.isSuccess() ? "succeeded" : "failed", end, timeline.wallTime());
    }

    /** Records the epoch of a run that was stopped before it reached this node, so that it cannot start later. */
    private void cancelStart(PlannedVm wanted) throws InterruptedException {
        endRun(wanted);
        save(record().withEpoch(wanted.runEpoch()));
        report(VmReport.of(wanted.vmId(), wanted.runEpoch(), "stopped"));
    }

    static boolean hasEnded(ReportedStatus run) {
        return run.status().equals("stopped") || run.status().equals("failed");
    }

    private void ensureRun(PlannedVm wanted, DesiredState state) throws InterruptedException {
        if (wanted.runEpoch() == record().lastEpoch() && run != null) {
            desireRun(wanted, state, null);
            return;
        }
        if (wanted.runEpoch() > record().lastEpoch() && !endRun(wanted)) {
            return;
        }
        // Persist the epoch before starting, so that no lower epoch can start afterwards.
        save(record().withEpoch(wanted.runEpoch()));
        log.info("vm run starting vm={} epoch={}", wanted.vmId(), wanted.runEpoch());
        run = new ReportedStatus("booting", "", "", "", 0, null);
        report(VmReport.of(wanted.vmId(), wanted.runEpoch(), "starting"));
        desireRun(wanted, state, wanted.spec());
    }

    /** @return true if the last run has been removed; false if it is still stopping */
    private boolean endRun(PlannedVm wanted) throws InterruptedException {
        ReportedStatus last = run;
        if (last == null) {
            return true;
        }
        if (!hasEnded(last)) {
            desireRun(wanted, DesiredState.STOPPED, null);
            return false;
        }
        runs.forget(wanted.vmId(), RUN_REMOVAL_TIMEOUT);
        run = null;
        // Queued statuses belong to the removed run.
        mailbox.discard(Message.RunStatus.class::isInstance);
        return true;
    }

    private void desireRun(PlannedVm wanted, DesiredState state, @Nullable WorkloadSpec spec) {
        runs.desire(run(wanted, state, spec));
    }

    private static Assignment run(PlannedVm wanted, DesiredState state, @Nullable WorkloadSpec spec) {
        return new Assignment(wanted.vmId(), wanted.generation(), state, wanted.stopGraceS(), spec);
    }

    /** Returns the assignment for the VM's desired run. */
    static Assignment run(PlannedVm wanted) {
        DesiredState state = switch (wanted.desiredState()) {
            case RUNNING -> DesiredState.RUNNING;
            case PAUSED -> DesiredState.PAUSED;
            case STOPPED, DELETED -> DesiredState.STOPPED;
        };
        return run(wanted, state, wanted.spec());
    }

    private void save(VmRecord next) {
        StateFiles.write(file, Json.bytes(next));
        record.set(next);
    }

    private void report(VmReport report) {
        if (!report.equals(record().reported())) {
            save(record().withReported(report));
            log.info(
                    "vm status vm={} epoch={} status={} reason={}",
                    report.vmId(),
                    report.runEpoch(),
                    report.status(),
                    report.reason());
            send(report);
        }
    }

    private void send(VmReport report) {
        outbox.report(
                report,
                () -> mailbox.replace(
                        Message.StatusAcknowledged.class::isInstance, new Message.StatusAcknowledged(report)));
    }
}
