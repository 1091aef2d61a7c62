package dev.vt.agent.vm;

import dev.vt.agent.diskjob.JobResult;
import dev.vt.agent.diskjob.JobThread;
import dev.vt.agent.pool.PoolException;
import dev.vt.agent.vmbackup.StagedDisks;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.VmBackupJob;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the backups of one VM. Its actor's thread calls it, and each attempt has a thread of its own.
 *
 * <p>An attempt copies the disks and then uploads the copies. The upload does not involve the VM. Until the copies are
 * complete, any change of the VM's desired state aborts the attempt, which is repeated once the VM has settled.
 */
final class BackupRunner {
    private static final Logger log = LoggerFactory.getLogger(BackupRunner.class);
    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(20);

    private final DiskOperations operations;
    private final BiConsumer<String, JobResult> report;
    private final Runnable wake;
    private @Nullable Attempt attempt;

    /**
     * @param report sends the result of a backup to the servers; called on the attempt's thread
     * @param wake makes the actor call {@link #startIfDue} again
     */
    BackupRunner(DiskOperations operations, BiConsumer<String, JobResult> report, Runnable wake) {
        this.operations = operations;
        this.report = report;
        this.wake = wake;
    }

    /** Aborts an attempt that the plan no longer wants, or that would get in its way. Call it before acting on a plan. */
    void yieldTo(PlannedVm wanted) throws InterruptedException {
        Attempt running = attempt;
        if (running != null
                && (!running.isFor(wanted.backup())
                        || (!running.copied && running.vm.generation() != wanted.generation()))) {
            running.abort();
        }
    }

    /** @param guest the state of the guest, which must be the desired one */
    void startIfDue(PlannedVm wanted, DiskOperations.Guest guest) {
        VmBackupJob job = wanted.backup();
        Attempt last = attempt;
        if (job == null || (last != null && (!last.ended || (last.reported && last.isFor(job))))) {
            return;
        }
        log.info("vm backup started vm={} backup={} guest={}", wanted.vmId(), job.backupId(), guest);
        Attempt next = new Attempt(wanted, job, guest);
        attempt = next;
        next.thread.start();
    }

    /** Aborts the running attempt. The next actor repeats it. */
    void shutDown() throws InterruptedException {
        Attempt running = attempt;
        if (running != null) {
            running.abort();
            running.thread.awaitEnd(ABORT_TIMEOUT);
        }
    }

    private final class Attempt {
        private final PlannedVm vm;
        private final DiskOperations.Guest guest;
        private final JobThread<VmBackupJob> thread;
        private volatile boolean aborted;
        private volatile boolean copied;
        private volatile boolean reported;
        private volatile boolean ended;

        /** Guarded by {@code this}. */
        private boolean copying;

        Attempt(PlannedVm vm, VmBackupJob job, DiskOperations.Guest guest) {
            this.vm = vm;
            this.guest = guest;
            this.thread = new JobThread<>(
                    job,
                    job.backupId() + " of " + vm.vmId(),
                    Instant.MAX,
                    operations.backupPermits(),
                    cancellation -> operations.archive().backUp(job, this::capture, cancellation),
                    this::end);
        }

        boolean isFor(@Nullable VmBackupJob job) {
            return job != null && job.backupId().equals(thread.job().backupId());
        }

        private JobResult capture(StagedDisks copies) throws InterruptedException {
            try {
                setCopying(true);
                long begin = System.nanoTime();
                Duration maxPause = Duration.ofSeconds(thread.job().maxPauseSeconds());
                JobResult result = operations.copyDisks(vm, guest, maxPause, copies, () -> aborted);
                log.info(
                        "vm disks copied for a backup vm={} copy_ms={} pause_ms={}",
                        vm.vmId(),
                        Duration.ofNanos(System.nanoTime() - begin).toMillis(),
                        Objects.requireNonNullElse(result.pauseMs(), 0L));
                copied = true;
                return result;
            } finally {
                setCopying(false);
            }
        }

        private synchronized void setCopying(boolean next) {
            copying = next;
            notifyAll();
            if (aborted) {
                throw new PoolException(PoolException.Problem.CANCELLED, "the backup was aborted");
            }
        }

        /** Waits for a copy to stop first, so that the VM has resumed before the actor acts on a new plan. */
        synchronized void abort() throws InterruptedException {
            if (aborted || ended) {
                return;
            }
            aborted = true;
            long deadline = System.nanoTime() + ABORT_TIMEOUT.toNanos();
            while (copying && System.nanoTime() - deadline < 0) {
                wait(ABORT_TIMEOUT.toMillis());
            }
            if (!copying) {
                thread.drop();
            }
        }

        private void end(JobResult result) {
            String id = thread.job().backupId();
            log.info(
                    "vm backup finished vm={} backup={} reason={} aborted={}", vm.vmId(), id, result.reason(), aborted);
            if (!aborted) {
                reported = true;
                report.accept(id, result);
            }
            ended = true;
            wake.run();
        }
    }
}
