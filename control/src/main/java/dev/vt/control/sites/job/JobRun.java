package dev.vt.control.sites.job;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.HostRequest;
import dev.vt.control.sites.remote.HostResult;
import dev.vt.control.sites.remote.HostRunner;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.control.sites.remote.JsonLines;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.remote.Tail;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a job, as its {@link JobKind} sees it. The methods that reach the host block, end early when the job must stop, and throw
 * {@link HostException}. The job's thread calls them; {@link #log}, {@link #progress} and {@link #stopped} may be called from any thread.
 */
public final class JobRun {
    /** The slowest rate at which a job is expected to process data. */
    private static final long MIN_BYTES_PER_SECOND = 2 << 20;

    /** The host gives a cancelled step 15 minutes to undo its work. */
    private static final Duration CANCEL_TIMEOUT = Duration.ofMinutes(16);

    private static final String BEGIN = "job_begin";
    private static final Duration CANCEL_GRACE = Duration.ofSeconds(5);
    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(60);

    private final JobServices services;
    private final Job job;
    private final LogBuffer log;
    private final StopSignal signal;
    private final String hostId;
    private final Shared shared;
    private boolean claimedHost;
    private int changedTasks;

    /** What all views of an attempt know. */
    private static final class Shared {
        /** Whether the last contact with each host had a connection. */
        final Map<String, Boolean> reached = new ConcurrentHashMap<>();

        volatile boolean touchedHost;
        volatile boolean leftEnvIntact;
    }

    JobRun(JobServices services, Job job, LogBuffer log, StopSignal signal) {
        this(services, job, log, signal, job.on().hostId(), new Shared());
    }

    private JobRun(JobServices services, Job job, LogBuffer log, StopSignal signal, String hostId, Shared shared) {
        this.hostId = hostId;
        this.shared = shared;
        this.services = services;
        this.job = job;
        this.log = log;
        this.signal = signal;
    }

    public Job job() {
        return job;
    }

    public SiteHost host() {
        return services.hosts().get(hostId);
    }

    /** Returns a view of this attempt that acts on another host. */
    public JobRun on(String otherHostId) {
        return new JobRun(services, job, log, signal, otherHostId, shared);
    }

    /** Returns a view of this attempt for work that must complete after a cancellation or a timeout. A lost lease still stops it. */
    public JobRun uncancellable() {
        return new JobRun(services, job, log, signal.uncancellable(), hostId, shared);
    }

    /** Reports that the job has undone its work, so that the environment is as it was however this attempt fails. */
    public void leftEnvIntact() {
        shared.leftEnvIntact = true;
    }

    /** Returns the job's environment as it is now. */
    public SiteEnv env() {
        return services.envs().get(job.envId());
    }

    public Optional<SiteEnv> source() {
        return Optional.ofNullable(job.on().sourceEnvId()).map(services.envs()::get);
    }

    /** Adds a line to the job's log. It must contain no secret. */
    public void log(String line) {
        signal.progress();
        log.line(line);
    }

    /** Restarts the timer of {@code sites.job_silence_minutes}. Log lines and streams do so too. */
    public void progress() {
        signal.progress();
    }

    /** Whether the job was cancelled, has timed out or has lost its lease. Long work on the server must poll it. */
    public boolean stopped() {
        return signal.stopped();
    }

    /** Extends the time limits for this much data. */
    public void allowFor(long bytes) {
        allow(Duration.ofSeconds(bytes / MIN_BYTES_PER_SECOND));
    }

    /** Extends the time limits for the size of an environment's files and database. */
    public void allowForDataOf(SiteEnv env) {
        record DataSize(long sizeBytes) {}
        allowFor(query(env, "data_size", new NoFields()).as(DataSize.class).sizeBytes());
    }

    /** Extends the time limit, and the time allowed without progress. */
    public void allow(Duration more) {
        signal.extend(more);
    }

    /** Commits events before the job ends, provided that this attempt is still the running one. Later reads see them. */
    public void commit(Consumer<Draft> attempt) {
        SystemMutations.Outcome outcome = services.context().system().asSystem("site-jobs", draft -> {
            Job current = services.jobs().get(job.id());
            if (!current.isRunning(job.attempt())) {
                draft.refuse(Problem.of(ErrorCode.INVALID_STATE, "the attempt has lost its lease"));
            }
            attempt.accept(draft.expect(current.key(), current.row().resourceVersion()));
        });
        if (outcome instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            throw new ProblemException(problem);
        }
        Applied.await(services.context().state(), outcome);
    }

    /** Returns the request for the job's own environment and source. */
    public HostRequest request(Record params) {
        return request(job.on().siteEnvId() == null ? null : env(), params);
    }

    /** Returns the request for another environment of the site. */
    public HostRequest request(@Nullable SiteEnv env, Record params) {
        HostRequest.Attempt attempt = new HostRequest.Attempt(
                job.id(), job.type(), job.attempt(), job.execution().sequence());
        return services.requests().of(job.orgId(), attempt, env, source().orElse(null), params);
    }

    /** Runs {@code playbooks/<name>.yml}. The parameters are not stored, so they may contain secrets. */
    public HostResult playbook(String name, Record params) {
        return playbookWith(name, request(params));
    }

    /** Runs a playbook for another environment of the site. */
    public HostResult playbook(SiteEnv env, String name, Record params) {
        return playbookWith(name, request(env, params));
    }

    public HostResult playbookWith(String name, HostRequest request) {
        requireRunning();
        HostRunner.Target target = services.shell().target(host());
        PlaybookOutput output = new PlaybookOutput(target, log);
        Tail errors = Tail.forErrors();
        int exitCode;
        try (JsonLines lines = new JsonLines(line -> {
            signal.progress();
            output.accept(line);
        })) {
            exitCode = services.runner().playbook(target, name, request, lines, errors, new PlaybookStop());
        }
        claimedHost |= output.touchedHost();
        if (output.touchedHost() && !name.equals(BEGIN)) {
            shared.touchedHost = true;
        }
        changedTasks += output.changedTasks();
        Optional<Failure> failure = output.failure(exitCode, errors.text());
        if (failure.filter(Failure::noConnection).isPresent()) {
            shared.reached.put(hostId, false);
        } else if (output.touchedHost()) {
            shared.reached.put(hostId, true);
        }
        if (failure.isPresent()) {
            throw new HostException(failure.get(), output.result());
        }
        return output.result();
    }

    /** Returns the number of tasks that changed the host in this attempt. */
    public int changedTasks() {
        return changedTasks;
    }

    /** Runs {@code vt-site query NAME}. */
    public HostResult query(SiteEnv env, String name, Record params) {
        claimHost();
        return services.shell().query(host(), name, request(env, params), this::stopped);
    }

    /** Runs {@code vt-site send NAME} and copies its output. */
    public void send(SiteEnv env, String name, Record params, OutputStream out) {
        claimHost();
        OutputStream watched = new FilterOutputStream(out) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                transferred(length);
                out.write(bytes, offset, length);
            }
        };
        services.shell()
                .run(
                        host(),
                        List.of("send", name),
                        new ByteArrayInputStream(request(env, params).bytes()),
                        watched,
                        this::stopped);
    }

    /** Copies a stream to a file in the job's inbox on the host. */
    public void receive(String file, InputStream in) {
        claimHost();
        InputStream watched = new FilterInputStream(in) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = in.read(bytes, offset, length);
                transferred(Math.max(count, 0));
                return count;
            }
        };
        services.shell().run(host(), List.of("receive", job.id(), file), watched, Tail.forErrors(), this::stopped);
    }

    /** The first task of a playbook updates vt-site and waits for the steps of older attempts. A query or stream needs both too. */
    private void claimHost() {
        requireRunning();
        if (!claimedHost) {
            playbook(BEGIN, new NoFields());
        }
    }

    private void transferred(long bytes) {
        signal.progress();
        signal.extend(Duration.ofSeconds(bytes).dividedBy(MIN_BYTES_PER_SECOND));
    }

    /** Whether a playbook of this attempt may have changed something. */
    boolean touchedHost() {
        return shared.touchedHost;
    }

    boolean hasLeftEnvIntact() {
        return shared.leftEnvIntact;
    }

    /** Returns whether the last playbook on each host had a connection. Empty unless the attempt has used a host besides the job's. */
    Map<String, Boolean> reachedHosts() {
        return Set.of(hostId).containsAll(shared.reached.keySet()) ? Map.of() : Map.copyOf(shared.reached);
    }

    void requireRunning() {
        if (signal.stopped()) {
            throw new HostException(signal.reason().orElse(JobDecider.CANCELLED));
        }
    }

    /** Stops the job's step on the host, if one is running, and waits until it has cleaned up. */
    void cancelStep() {
        tidy("cancel", CANCEL_TIMEOUT);
    }

    /** Deletes the job's inbox and work directory. If this fails, the host deletes them two days later. */
    void deleteFiles() {
        tidy("end", CLEANUP_TIMEOUT);
    }

    private void tidy(String command, Duration timeout) {
        if (job.on().siteId() == null) {
            return;
        }
        BooleanSupplier late = HostShell.after(timeout);
        try {
            services.shell()
                    .run(
                            host(),
                            List.of(command, job.id()),
                            InputStream.nullInputStream(),
                            Tail.forErrors(),
                            () -> signal.abandoned() || late.getAsBoolean());
        } catch (ProblemException e) {
            log.line(
                    "cannot " + command + " the job on the host: " + e.problem().detail());
        }
    }

    /** Cancels the step first, and gives the playbook time to report how the step really ended. */
    private final class PlaybookStop implements BooleanSupplier {
        private @Nullable BooleanSupplier graceOver;

        @Override
        public boolean getAsBoolean() {
            if (graceOver == null && !signal.abandoned() && signal.reason().isPresent()) {
                log.line("stopping: " + signal.reason().orElseThrow().message());
                cancelStep();
                graceOver = HostShell.after(job.on().siteId() == null ? Duration.ZERO : CANCEL_GRACE);
            }
            return signal.abandoned() || (graceOver != null && graceOver.getAsBoolean());
        }
    }
}
