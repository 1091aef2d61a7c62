package dev.vt.agent.volume;

import dev.vt.agent.diskjob.JobReport;
import dev.vt.agent.diskjob.JobResult;
import dev.vt.agent.diskjob.JobThread;
import dev.vt.agent.pool.Pool;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.VolumeJob;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the planned jobs of one volume, each once and at most one of each kind at a time. A result is reported until the
 * job leaves the plan. Used by the thread of the volume's actor.
 */
final class VolumeJobs {
    private static final Logger log = LoggerFactory.getLogger(VolumeJobs.class);

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    private final VolumeServices node;
    private final JobLimits limits;
    private final Listener listener;
    /** The jobs that have started, by id. */
    private final Map<String, JobRecord> records = new HashMap<>();

    private final Map<String, JobThread<VolumeJob>> running = new HashMap<>();
    private List<VolumeJob> wanted = List.of();

    /** Receives job events, on other threads. */
    interface Listener {
        void ended(String jobId, JobResult end);

        /** Called when a server has acknowledged the result. */
        void acknowledged(String jobId, JobResult end);
    }

    VolumeJobs(VolumeServices node, JobLimits limits, List<JobRecord> known, Listener listener) {
        this.node = node;
        this.limits = limits;
        this.listener = listener;
        known.forEach(record -> records.put(record.id(), record));
    }

    /** Recovers after an agent restart: undoes and fails the interrupted jobs, and resends unacknowledged results. */
    void resume(Pool pool) {
        for (JobRecord record : List.copyOf(records.values())) {
            if (record.end() == null && !running.containsKey(record.id())) {
                undo(pool, record.job());
                end(record, JobResult.failed("agent_restarted", ""));
            } else if (record.end() != null && !record.acknowledged()) {
                send(record);
            }
        }
    }

    /** Deletes the job's output. The job may have finished without its result being saved. */
    private static void undo(Pool pool, VolumeJob job) {
        switch (job.kind()) {
            case SNAPSHOT -> pool.deleteSnapshot(job.volumeId(), job.jobId());
            case RESTORE -> pool.delete(job.volumeId());
            case BACKUP -> {
                // A later backup prunes any partial data in the store.
            }
        }
    }

    void desire(List<VolumeJob> jobs) {
        wanted = List.copyOf(jobs);
        Set<String> ids = wanted.stream().map(VolumeJob::jobId).collect(Collectors.toSet());
        for (JobThread<VolumeJob> thread : running.values()) {
            if (!ids.contains(thread.job().jobId())) {
                thread.drop();
            }
        }
        for (JobRecord record : List.copyOf(records.values())) {
            if (record.end() != null && record.acknowledged()) {
                if (ids.contains(record.id())) {
                    // The plan still contains the job, so the server has not recorded the result.
                    persist(record.withAcknowledged(false));
                    send(record);
                } else {
                    forget(record.id());
                }
            }
        }
    }

    /** Starts the next job. Returns false if none can start now. */
    boolean begin(Pool pool, Supplier<VolumeRecord> volume) {
        Set<VolumeJob.Kind> busy =
                running.values().stream().map(thread -> thread.job().kind()).collect(Collectors.toSet());
        for (VolumeJob job : wanted) {
            if (!records.containsKey(job.jobId()) && !busy.contains(job.kind())) {
                begin(pool, volume, job);
                return true;
            }
        }
        return false;
    }

    private void begin(Pool pool, Supplier<VolumeRecord> volume, VolumeJob job) {
        log.info("job started job={} kind={} volume={}", job.jobId(), job.kind(), job.volumeId());
        JobRecord record = JobRecord.started(job);
        persist(record);
        send(record);
        JobThread.Body body = switch (job.kind()) {
            case SNAPSHOT -> new SnapshotJob(pool, node.guests(), volume, job.jobId());
            case BACKUP -> new BackupJob(pool, node, job);
            case RESTORE -> new RestoreJob(pool, node, volume.get().planned(), job);
        };
        JobThread<VolumeJob> thread = new JobThread<>(
                job,
                job.jobId() + " of " + job.volumeId(),
                node.timeline().instant().plusSeconds(Math.max(1, job.timeoutS())),
                limits.of(job.kind()),
                body,
                end -> listener.ended(job.jobId(), end));
        running.put(job.jobId(), thread);
        thread.start();
    }

    void ended(String jobId, JobResult end, VolumeRecord volume) {
        JobThread<VolumeJob> thread = running.remove(jobId);
        JobRecord record = records.get(jobId);
        if (thread == null || record == null) {
            return;
        }
        if (thread.isDropped()) {
            log.info("job was dropped job={} volume={}", jobId, volume.id());
            node.pool(volume.planned().pool()).ifPresent(pool -> undo(pool, record.job()));
            forget(jobId);
        } else {
            end(record, end);
        }
    }

    void acknowledged(String jobId, JobResult end) {
        JobRecord record = records.get(jobId);
        if (record == null || !end.equals(record.end())) {
            return;
        }
        if (wanted.stream().anyMatch(job -> job.jobId().equals(jobId))) {
            persist(record.withAcknowledged(true));
        } else {
            forget(jobId);
        }
    }

    /** Deletes the snapshots that the plan does not list and that no job creates or reads. */
    void freeSnapshots(Pool pool, PlannedVolume volume) {
        Set<String> kept = new HashSet<>(volume.snapshots());
        kept.addAll(records.keySet());
        wanted.forEach(job -> {
            kept.add(job.jobId());
            String read = job.snapshotId();
            if (read != null) {
                kept.add(read);
            }
        });
        running.values().forEach(thread -> {
            String read = thread.job().snapshotId();
            if (read != null) {
                kept.add(read);
            }
        });
        for (String snapshotId : pool.snapshots(volume.volumeId())) {
            if (!kept.contains(snapshotId)) {
                log.info("snapshot deleted volume={} snapshot={}", volume.volumeId(), snapshotId);
                pool.deleteSnapshot(volume.volumeId(), snapshotId);
            }
        }
    }

    /** Returns whether a job is copying or filling the device, so that it must not be written. */
    boolean needsExclusiveAccess(Pool pool) {
        return running.values().stream().anyMatch(thread -> switch (thread.job().kind()) {
            case SNAPSHOT -> pool.pausesWriters();
            case RESTORE -> true;
            case BACKUP -> false;
        });
    }

    /** Returns whether a restore is running, so that an existing device is not yet known to be complete. */
    boolean isFilling() {
        return running.values().stream().anyMatch(thread -> thread.job().kind() == VolumeJob.Kind.RESTORE);
    }

    boolean isTakingSnapshot() {
        return running.values().stream().anyMatch(thread -> thread.job().kind() == VolumeJob.Kind.SNAPSHOT);
    }

    boolean isBusy() {
        return !running.isEmpty();
    }

    void dropAll() {
        wanted = List.of();
        running.values().forEach(JobThread::drop);
    }

    void forgetAll() {
        List.copyOf(records.keySet()).forEach(this::forget);
    }

    /** Returns the earliest deadline of the running jobs. */
    Instant deadline() {
        return running.values().stream()
                .filter(thread -> !thread.isCancelled())
                .map(JobThread::deadline)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    void cancelOverdue(Instant now) {
        for (JobThread<VolumeJob> thread : new ArrayList<>(running.values())) {
            if (!thread.isCancelled() && !now.isBefore(thread.deadline())) {
                thread.cancel();
            }
        }
    }

    /** Cancels the running jobs when the actor stops. The next start reports them as {@code agent_restarted}. */
    void shutDown() {
        running.values().forEach(JobThread::cancel);
        try {
            for (JobThread<VolumeJob> thread : running.values()) {
                thread.awaitEnd(SHUTDOWN_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        running.clear();
    }

    private void end(JobRecord record, JobResult how) {
        log.info("job ended job={} reason={} size_bytes={}", record.id(), how.reason(), how.sizeBytes());
        JobRecord ended = record.ended(how);
        persist(ended);
        send(ended);
    }

    private void persist(JobRecord record) {
        node.files().save(record);
        records.put(record.id(), record);
    }

    private void forget(String jobId) {
        node.files().deleteJob(jobId);
        records.remove(jobId);
    }

    private void send(JobRecord of) {
        JobResult end = of.end() == null ? JobResult.NONE : of.end();
        String status = of.end() == null ? "running" : end.isSuccess() ? "succeeded" : "failed";
        node.outbox()
                .report(
                        new JobReport(of.id(), status, end, node.timeline().wallTime()),
                        () -> listener.acknowledged(of.id(), end));
    }
}
