package dev.vt.control.sites.job;

import static java.util.Objects.requireNonNull;

import dev.vt.control.cluster.metric.Families;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts queued jobs, and queues again those whose server has stopped. Runs on its reconciler thread; {@link #close} on any. */
final class JobDispatcher implements Reconciler, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(JobDispatcher.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final JobServices services;
    private final Jobs jobs;
    private final JobWriter writer;
    private final JobLogs logs;

    /** The attempts that this process runs. */
    private final Map<AttemptId, JobWorker> workers = new ConcurrentHashMap<>();

    private record AttemptId(String jobId, int number) {}

    JobDispatcher(JobServices services, JobWriter writer, JobLogs logs) {
        this.services = services;
        this.jobs = services.jobs();
        this.writer = writer;
        this.logs = logs;
    }

    @Override
    public String name() {
        return "site-jobs";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(3);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("job.");
    }

    @Override
    public ReconcileReport reconcile() {
        workers.values().removeIf(worker -> !worker.isAlive());
        Instant now = services.context().clock().instant();
        List<Job> unfinished = jobs.unfinished();
        List<SystemMutations.Outcome> outcomes = new ArrayList<>();
        Map<String, Job> waiting = new LinkedHashMap<>();
        for (Job job : unfinished) {
            if (isOrphan(job, now)) {
                outcomes.add(change(job, draft -> writer.end(draft, job, new AttemptEnd.LeaseLost())));
            } else if (job.status() == JobStatus.QUEUED && targetDeleted(job)) {
                outcomes.add(change(job, draft -> writer.cancel(draft, job)));
                continue;
            }
            waiting.put(job.id(), job);
        }
        for (JobPlanner.Start start : JobPlanner.plan(waiting.values().stream()
                .sorted(Comparator.comparing(this::precedence, Comparator.nullsLast(Comparator.<String>naturalOrder())))
                .map(job -> entry(job, now))
                .toList())) {
            outcomes.add(start(requireNonNull(waiting.get(start.jobId())), start.slot()));
        }
        return ReconcileReport.of(unfinished.size(), outcomes);
    }

    /** One process at a time has this server's id, so a job that names it and has no worker here need not wait for its lease. */
    private boolean isOrphan(Job job, Instant now) {
        return job.status() == JobStatus.RUNNING
                && !workers.containsKey(new AttemptId(job.id(), job.attempt()))
                && (job.execution().serverId().equals(services.serverId()) || writer.leaseExpired(job, now));
    }

    private boolean targetDeleted(Job job) {
        if (job.on().siteId() == null) {
            return services.hosts().get(job.on().hostId()).row().deleted();
        }
        // A job without an environment, such as the cleanup of backups, outlives the site and its host.
        return job.on().siteEnvId() != null && writer.liveEnv(job).isEmpty();
    }

    /** Urgent jobs come first, those of older environments before the others: the ids of jobs that were queued together are in random order. */
    private @Nullable String precedence(Job job) {
        return jobs.kind(job).urgent() ? job.on().siteEnvId() : null;
    }

    private JobPlanner.Entry entry(Job job, Instant now) {
        JobKind<?, ?> kind = jobs.kind(job);
        Optional<SiteEnv> env = writer.liveEnv(job);
        return new JobPlanner.Entry(
                job.id(),
                writer.hostOf(job, env),
                env.filter(_ -> kind.changesHost()).map(SiteEnv::hostId).orElse(null),
                job.on().siteId(),
                job.status() == JobStatus.RUNNING ? job.execution().slot() : null,
                job.notBefore() == null || !job.notBefore().isAfter(now),
                kind.background(),
                kind.stateWhileRunning().isPresent());
    }

    private SystemMutations.Outcome start(Job job, int slot) {
        SystemMutations.Outcome outcome = change(job, draft -> writer.start(draft, job, slot, services.serverId()));
        if (Applied.await(services.context().state(), outcome)) {
            Job started = jobs.get(job.id());
            JobWorker worker = new JobWorker(services, writer, logs, started);
            workers.put(new AttemptId(started.id(), started.attempt()), worker);
            worker.start();
            if (job.attempt() == 0) {
                services.metrics()
                        .time(
                                Families.SITE_JOB_WAIT,
                                Duration.between(
                                        job.row().createdAt(), started.row().updatedAt()));
            }
        }
        return outcome;
    }

    /** Changes a job unless it has changed since it was read. A fault in one job's hook does not stop the others. */
    private SystemMutations.Outcome change(Job job, Consumer<Draft> attempt) {
        try {
            return services.context().system().asSystem(name(), draft -> {
                if (jobs.get(job.id()).row().equals(job.row())) {
                    attempt.accept(draft);
                }
            });
        } catch (RuntimeException e) {
            log.error("cannot change a job job={}", job.id(), e);
            return new SystemMutations.Outcome.Refused(Problem.of(ErrorCode.INTERNAL, "cannot change " + job.id()));
        }
    }

    /** Ends the running attempts, which queue their jobs again for the next leader. */
    @Override
    public void close() {
        workers.values().forEach(JobWorker::abandon);
        long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
        try {
            for (JobWorker worker : workers.values()) {
                if (!worker.join(Duration.ofNanos(Math.max(1, deadline - System.nanoTime())))) {
                    log.warn("a job did not stop in time; it is queued again when its lease has expired");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
