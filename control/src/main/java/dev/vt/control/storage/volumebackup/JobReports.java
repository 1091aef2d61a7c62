package dev.vt.control.storage.volumebackup;

import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.transport.machineapi.Sources.StatusIntake.Taken;
import dev.vt.eventlog.Actor;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives node reports on snapshots, backups and restores. Thread-safe. */
public final class JobReports {
    private static final Logger log = LoggerFactory.getLogger(JobReports.class);
    private static final int MAX_DETAIL = 512;

    private final VolumeJobs jobs;
    private final SystemMutations mutations;
    private final BooleanSupplier leads;
    private final ServerMetrics metrics;

    /** @param leads whether this server is the leader */
    public JobReports(VolumeJobs jobs, SystemMutations mutations, BooleanSupplier leads, ServerMetrics metrics) {
        this.jobs = jobs;
        this.mutations = mutations;
        this.leads = leads;
        this.metrics = metrics;
    }

    /** @param again whether this is a repeated report; a follower leaves the first one to the leader */
    public Taken report(String nodeId, dev.vt.api.proto.JobStatus reported, boolean again) {
        Optional<JobState> state = JobState.of(reported.getStatus()).filter(each -> each != JobState.QUEUED);
        if (state.isEmpty()) {
            // Acknowledge it: resending would not help.
            log.warn("node reported an unknown job status node={} job={}", nodeId, reported.getJobId());
            return Taken.YES;
        }
        if (!leads.getAsBoolean() && !again) {
            return Taken.LATER;
        }
        JobEvent.StatusChanged changed = new JobEvent.StatusChanged(
                state.get(),
                text(reported.getReasonCode(), 64),
                text(reported.getDetail(), MAX_DETAIL),
                Math.max(0, reported.getSizeBytes()),
                Math.max(0, reported.getStoredBytes()),
                reported.getConsistency().matches("application|crash") ? reported.getConsistency() : null,
                reported.getPlaintextSha256().matches("[0-9a-f]{64}") ? reported.getPlaintextSha256() : null);
        return switch (mutations.run(
                new Actor("node", nodeId), draft -> jobs.report(draft, nodeId, reported.getJobId(), changed))) {
            case SystemMutations.Outcome.Applied applied -> {
                log.info(
                        "job reported job={} node={} status={} reason={}",
                        reported.getJobId(),
                        nodeId,
                        reported.getStatus(),
                        reported.getReasonCode());
                if (changed.status().ended()) {
                    measure(reported.getJobId(), changed);
                }
                yield Taken.YES;
            }
            case SystemMutations.Outcome.Unchanged unchanged -> Taken.YES;
            case SystemMutations.Outcome.Refused(Problem problem) -> {
                log.warn(
                        "job report not stored job={} node={} code={}",
                        reported.getJobId(),
                        nodeId,
                        problem.code().code());
                yield leads.getAsBoolean() ? Taken.FAILED : Taken.LATER;
            }
        };
    }

    private void measure(String jobId, JobEvent.StatusChanged end) {
        String result = end.status().word();
        jobs.snapshot(jobId).ifPresent(job -> metrics.time(Families.SNAPSHOT_SECONDS, took(job.row()), result));
        jobs.restore(jobId).ifPresent(job -> metrics.time(Families.RESTORE_SECONDS, took(job.row()), result));
        jobs.backup(jobId).ifPresent(job -> {
            metrics.time(Families.BACKUP_SECONDS, took(job.row()), result);
            if (end.status() == JobState.SUCCEEDED) {
                metrics.add(Families.BACKUP_BYTES, end.sizeBytes(), "read");
                metrics.add(Families.BACKUP_BYTES, end.storedBytes(), "stored");
            }
        });
    }

    private static Duration took(AggregateRow job) {
        return Duration.between(job.createdAt(), job.updatedAt());
    }

    private static @Nullable String text(String text, int max) {
        return text.isEmpty() ? null : text.substring(0, Math.min(max, text.length()));
    }
}
