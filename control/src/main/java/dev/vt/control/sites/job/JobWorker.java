package dev.vt.control.sites.job;

import dev.vt.control.cluster.config.section.SitesSection;
import dev.vt.control.cluster.metric.Families;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.HostResult;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one attempt on its own virtual thread. A second thread stores its log, renews its lease and watches for a cancellation. */
final class JobWorker {
    private static final Logger log = LoggerFactory.getLogger(JobWorker.class);
    private static final Duration TICK = Duration.ofMillis(500);
    private static final Duration RENEWAL = Duration.ofSeconds(10);
    private static final int MAX_COMMIT_TRIES = 5;

    private final JobServices services;
    private final JobWriter writer;
    private final JobLogs logs;
    private final Job job;
    private final JobKind<?, ?> kind;
    private final LogBuffer buffer;
    private final StopSignal signal;
    private final JobRun run;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread thread;

    JobWorker(JobServices services, JobWriter writer, JobLogs logs, Job job) {
        this.services = services;
        this.writer = writer;
        this.logs = logs;
        this.job = job;
        this.kind = services.jobs().kind(job);
        SitesSection limits = services.config().get();
        this.buffer = new LogBuffer(services.context().clock(), job.attempt());
        this.signal = new StopSignal(services.context().clock(), limits.jobTimeout(), limits.jobSilence());
        this.run = new JobRun(services, job, buffer, signal);
        this.thread = Thread.ofVirtual().name("site-job-" + job.id()).unstarted(this::work);
    }

    void start() {
        thread.start();
    }

    boolean isAlive() {
        return thread.isAlive();
    }

    /** Ends the attempt without a result, so that the job is queued again. */
    void abandon() {
        signal.abandon();
    }

    boolean join(Duration limit) throws InterruptedException {
        return thread.join(limit);
    }

    private void work() {
        log.info(
                "job started job={} type={} target={} attempt={}",
                job.id(),
                job.type(),
                job.on().target(),
                job.attempt());
        if (job.error() != null) {
            buffer.line("attempt " + job.attempt() + "; the previous one ended: "
                    + job.error().message());
        }
        Thread heartbeat = Thread.ofVirtual().name("site-job-lease-" + job.id()).start(this::heartbeat);
        try {
            AttemptEnd end;
            try {
                end = attempt();
            } finally {
                ended.countDown();
                heartbeat.join();
            }
            record(end);
        } catch (InterruptedException | RuntimeException e) {
            log.error("cannot record the end of an attempt; the job will be queued again job={}", job.id(), e);
        }
    }

    private AttemptEnd attempt() {
        try {
            if (job.cancelRequested()) {
                signal.cancel();
            }
            run.requireRunning();
            requireEnvs();
            return kind.attempt(run);
        } catch (HostException e) {
            return failed(e.failure(), e.result());
        } catch (ProblemException e) {
            return failed(Failure.of(e.problem()), HostResult.empty());
        } catch (RuntimeException e) {
            if (!signal.stopped()) {
                log.error("job failed unexpectedly job={}", job.id(), e);
            }
            return failed(internalError(), HostResult.empty());
        }
    }

    /** An earlier job in the queue may have deleted an environment, or failed to create it. */
    private void requireEnvs() {
        Optional<SiteEnv> target = writer.liveEnv(job).filter(env -> !kind.acceptsUninstalledEnv());
        for (SiteEnv env : Stream.concat(target.stream(), run.source().stream()).toList()) {
            if (env.row().deleted()) {
                throw new HostException(Failure.of("env_deleted", env.label() + " was deleted", null));
            }
            if (!env.installed()) {
                throw new HostException(Failure.of(
                        "env_not_created",
                        "the creation of " + env.label() + " did not succeed",
                        "vt sites reset " + env.label() + " --wait"));
            }
        }
    }

    private AttemptEnd failed(Failure reported, HostResult result) {
        if (signal.abandoned()) {
            return new AttemptEnd.LeaseLost();
        }
        Optional<Failure> stop = signal.reason();
        if (stop.isPresent()) {
            // The playbook may have started another step after the first request, and an earlier attempt may have left
            // one running.
            run.cancelStep();
        }
        Failure failure = stop.orElse(reported);
        buffer.line(failure.code() + ": " + failure.message());
        boolean settled =
                run.hasLeftEnvIntact() || (stop.isEmpty() && !failure.noConnection() && kind.leavesEnvIntact(failure));
        AttemptEnd.HostState hostState = settled ? AttemptEnd.HostState.SETTLED : AttemptEnd.HostState.UNKNOWN;
        return new AttemptEnd.Failed(failure, result, run.touchedHost() ? hostState : AttemptEnd.HostState.UNTOUCHED);
    }

    private void record(AttemptEnd end) {
        flushLog();
        try {
            commit(end);
        } catch (ProblemException e) {
            commit(unrecorded(Failure.of(e.problem())));
        } catch (RuntimeException e) {
            log.error("cannot record the result of a job job={}", job.id(), e);
            commit(unrecorded(internalError()));
        }
        Job after = services.jobs().get(job.id());
        if (after.isRunning(job.attempt())) {
            return;
        }
        report(after);
        boolean noConnection =
                end instanceof AttemptEnd.Failed failed && failed.failure().noConnection();
        Map<String, Boolean> hosts = run.reachedHosts();
        if (hosts.isEmpty()) {
            leave(run, !noConnection, after);
        }
        hosts.forEach((hostId, reached) -> leave(run.on(hostId), reached, after));
    }

    private void leave(JobRun host, boolean reached, Job after) {
        if (!reached || host.touchedHost()) {
            system(draft -> services.hosts().setReachable(draft, host.host(), reached));
        }
        if (after.status().finished() && reached) {
            host.deleteFiles();
        }
    }

    private static AttemptEnd unrecorded(Failure why) {
        return new AttemptEnd.Failed(why, HostResult.empty(), AttemptEnd.HostState.UNKNOWN);
    }

    /** Gives up silently if the log is unavailable: the dispatcher then queues the job again. */
    private void commit(AttemptEnd end) {
        for (int tries = 0; tries < MAX_COMMIT_TRIES; tries++) {
            SystemMutations.Outcome outcome = system(draft -> {
                Job current = services.jobs().get(job.id());
                if (current.isRunning(job.attempt())) {
                    writer.end(draft, current, end);
                }
            });
            if (!(outcome instanceof SystemMutations.Outcome.Refused(Problem problem))) {
                Applied.await(services.context().state(), outcome);
                return;
            }
            if (!problem.retryable()) {
                throw new ProblemException(problem);
            }
        }
    }

    private void report(Job after) {
        String outcome = after.status().finished() ? JsonColumns.text(after.status()) : "requeued";
        Failure error = after.error();
        log.info(
                "job ended job={} type={} target={} attempt={} outcome={} error={}",
                job.id(),
                job.type(),
                job.on().target(),
                job.attempt(),
                outcome,
                error == null ? "none" : error.code());
        services.metrics()
                .time(
                        Families.SITE_JOB_ATTEMPT,
                        Duration.between(job.row().updatedAt(), after.row().updatedAt()),
                        kind.type(),
                        outcome);
    }

    private void heartbeat() {
        BooleanSupplier renewalDue = HostShell.after(RENEWAL);
        BooleanSupplier leaseOver = HostShell.after(JobWriter.LEASE.minus(RENEWAL));
        try {
            while (!ended.await(TICK.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    watchJob();
                    flushLog();
                    if (renewalDue.getAsBoolean()
                            && system(draft -> writer.renewLease(draft, job))
                                    instanceof SystemMutations.Outcome.Applied) {
                        renewalDue = HostShell.after(RENEWAL);
                        leaseOver = HostShell.after(JobWriter.LEASE.minus(RENEWAL));
                    }
                } catch (RuntimeException e) {
                    log.warn("cannot maintain the lease of a job job={} cause={}", job.id(), e.toString());
                }
                if (leaseOver.getAsBoolean()) {
                    signal.abandon();
                }
            }
        } catch (InterruptedException e) {
            signal.abandon();
        }
    }

    private void watchJob() {
        Job current = services.jobs().get(job.id());
        if (services.context().leadership().epoch().isEmpty() || !current.isRunning(job.attempt())) {
            signal.abandon();
        } else if (current.cancelRequested()) {
            signal.cancel();
        }
    }

    private void flushLog() {
        buffer.flush((position, entries) -> system(draft -> logs.put(draft, job.id(), position, entries))
                instanceof SystemMutations.Outcome.Applied);
    }

    private SystemMutations.Outcome system(Consumer<Draft> attempt) {
        return services.context().system().asSystem("site-jobs", attempt);
    }

    private Failure internalError() {
        return Failure.of(
                Failure.INTERNAL, "the server could not run the job", "search the server's log for " + job.id());
    }
}
