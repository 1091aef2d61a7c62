package dev.vt.control.sites.job;

import dev.vt.control.cluster.time.RetentionTime;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Removes the jobs whose logs have expired from the view. Runs on its reconciler thread only. */
final class JobPruner implements Reconciler {
    private static final int MAX_BATCH = 200;

    private final JobServices services;
    private final JobWriter writer;

    JobPruner(JobServices services, JobWriter writer) {
        this.services = services;
        this.writer = writer;
    }

    @Override
    public String name() {
        return "site-job-history";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(10);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals("job.pruned") || eventType.equals("job.finished");
    }

    @Override
    public ReconcileReport reconcile() {
        Instant cutoff = RetentionTime.now(services.context())
                .minus(services.config().get().jobLogs());
        List<Job> expired = services.jobs().finishedBefore(cutoff, MAX_BATCH);
        return ReconcileReport.of(
                expired.size(),
                List.of(services.context()
                        .system()
                        .asSystem(name(), draft -> expired.forEach(job -> writer.prune(draft, job)))));
    }
}
