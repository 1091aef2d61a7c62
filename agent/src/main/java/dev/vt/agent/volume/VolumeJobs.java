package dev.vt.agent.volume;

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
 * The jobs of one volume, each run once: what the plan names is begun, at most one of a kind at a time, and its end told until the plan no
 * longer names it. Owned by the volume's actor, on its thread.
 */
final class VolumeJobs {
    private static final Logger log = LoggerFactory.getLogger(VolumeJobs.class);

    private static final Duration LET_GO = Duration.ofSeconds(10);

    private final VolumeServices node;
    private final JobLimits limits;
    private final Listener listener;
    /** Begun ones, by id. */
    private final Map<String, JobRecord> records = new HashMap<>();

    private final Map<String, JobThread<VolumeJob>> running = new HashMap<>();
    private List<VolumeJob> wanted = List.of();

    /** Told on other threads. */
    interface Listener {
        void ended(String jobId, JobEnd end);

        /** A server has heard it. */
        void heard(String jobId, JobEnd end);
    }

    VolumeJobs(VolumeServices node, JobLimits limits, List<JobRecord> known, Listener listener) {
        this.node = node;
        this.limits = limits;
        this.listener = listener;
        known.forEach(record -> records.put(record.id(), record));
    }

    /** After a restart of the agent: what ran is over, and nothing of it is left. */
    void resume(Pool pool) {
        for (JobRecord record : List.copyOf(records.values())) {
            if (record.end() == null && !running.containsKey(record.id())) {
                undo(pool, record.job());
                end(record, JobEnd.failed("agent_restarted", ""));
            } else if (record.end() != null && !record.acknowledged()) {
                send(record);
            }
        }
    }

    /** What the job would have left if it had come to its end; that it did was not saved, so nobody knows. */
    private static void undo(Pool pool, VolumeJob job) {
        switch (job.kind()) {
            case SNAPSHOT -> pool.deleteSnapshot(job.volumeId(), job.jobId());
            case RESTORE -> pool.delete(job.volumeId());
            case BACKUP -> {
                // What it left in the store goes with a later one (ST15, ADR 159).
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
                    // Asked again: whoever asks has not heard.
                    keep(record.withAcknowledged(false));
                    send(record);
                } else {
                    forget(record.id());
                }
            }
        }
    }

    /** Begins the next one; false if there is none that may begin now. */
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
        log.info("job begins job={} kind={} volume={}", job.jobId(), job.kind(), job.volumeId());
        JobRecord record = JobRecord.begun(job);
        keep(record);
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

    void ended(String jobId, JobEnd end, VolumeRecord volume) {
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

    void heard(String jobId, JobEnd end) {
        JobRecord record = records.get(jobId);
        if (record == null || !end.equals(record.end())) {
            return;
        }
        if (wanted.stream().anyMatch(job -> job.jobId().equals(jobId))) {
            keep(record.withAcknowledged(true));
        } else {
            forget(jobId);
        }
    }

    /** Snapshots that the plan does not keep, and no job makes or reads, are freed. */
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
                log.info("snapshot freed volume={} snapshot={}", volume.volumeId(), snapshotId);
                pool.deleteSnapshot(volume.volumeId(), snapshotId);
            }
        }
    }

    /** Whether a device must not be written now, for it is being copied or filled. */
    boolean needsQuiet(Pool pool) {
        return running.values().stream().anyMatch(thread -> switch (thread.job().kind()) {
            case SNAPSHOT -> pool.pausesWriters();
            case RESTORE -> true;
            case BACKUP -> false;
        });
    }

    /** Whether a device that is there is not yet known to be whole. */
    boolean isFilling() {
        return running.values().stream().anyMatch(thread -> thread.job().kind() == VolumeJob.Kind.RESTORE);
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

    /** The first deadline of those that run. */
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

    /** The actor ends: what runs ends with it, and is {@code agent_restarted} at the next start. */
    void letGo() {
        running.values().forEach(JobThread::cancel);
        try {
            for (JobThread<VolumeJob> thread : running.values()) {
                thread.awaitEnd(LET_GO);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        running.clear();
    }

    private void end(JobRecord record, JobEnd how) {
        log.info("job ended job={} reason={} size_bytes={}", record.id(), how.reason(), how.sizeBytes());
        JobRecord ended = record.ended(how);
        keep(ended);
        send(ended);
    }

    private void keep(JobRecord record) {
        node.files().save(record);
        records.put(record.id(), record);
    }

    private void forget(String jobId) {
        node.files().deleteJob(jobId);
        records.remove(jobId);
    }

    private void send(JobRecord of) {
        JobEnd end = of.end() == null ? JobEnd.NONE : of.end();
        String status = of.end() == null ? "running" : end.isSuccess() ? "succeeded" : "failed";
        node.outbox()
                .report(
                        new JobReport(of.id(), status, end, node.timeline().instant()),
                        () -> listener.heard(of.id(), end));
    }
}
