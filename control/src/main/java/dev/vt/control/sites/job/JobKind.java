package dev.vt.control.sites.job;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostResult;
import dev.vt.control.sites.site.SiteState;
import java.util.Optional;
import java.util.Set;

/**
 * One type of job. By default it runs the playbook of the same name. Register it with {@link Jobs#register}.
 *
 * <p>The hooks add a feature's events to the batch of the job's own event. They may run more than once, so they must change nothing but the draft.
 *
 * @param <P> the parameters, which are stored in an event and shown to users, and so contain no secret
 * @param <R> the result, which is stored and shown likewise
 */
public abstract class JobKind<P extends Record, R extends Record> {
    private final String type;
    private final Class<P> paramsType;
    private final Class<R> resultType;

    protected JobKind(String type, Class<P> paramsType, Class<R> resultType) {
        this.type = type;
        this.paramsType = paramsType;
        this.resultType = resultType;
    }

    public final String type() {
        return type;
    }

    public final P params(Job job) {
        return RecordJson.read(job.params(), paramsType);
    }

    /**
     * Returns the state that the environment has from the first attempt on; empty if the job leaves the state alone. Afterwards the environment is
     * active if the job succeeded, as it was if the host reported a failure, and failed if the job was interrupted.
     */
    protected Optional<SiteState> stateWhileRunning() {
        return Optional.empty();
    }

    /** Whether the job creates its environment, which has therefore failed unless the job succeeds. */
    protected boolean createsEnv() {
        return false;
    }

    /** Whether the job may run on an environment whose creation did not succeed. */
    protected boolean acceptsUninstalledEnv() {
        return createsEnv();
    }

    /** Whether the job is routine work, such as a backup. Few of these run at a time, so that they never delay the jobs of other sites. */
    protected boolean background() {
        return false;
    }

    /** Whether the job brings its site to the job's host. Any other job runs on the host that its environment has when it starts. */
    protected boolean changesHost() {
        return false;
    }

    /** Whether the job starts before those that were queued earlier. */
    protected boolean urgent() {
        return false;
    }

    /** Whether the job's feature lists its failure among the problems, so that the queue does not. */
    protected boolean reportsOwnFailure(Job job) {
        return false;
    }

    /** Whether the environment is as it was before the job, after the host reported this failure. */
    protected boolean leavesEnvIntact(Failure failure) {
        return !Set.of("rollback_failed", "step_interrupted", "host_error", Failure.INTERNAL)
                .contains(failure.code());
    }

    /**
     * Runs one attempt, on a thread of its own. It must converge if an earlier attempt did some or all of the work.
     *
     * @throws HostException or {@link ProblemException} to fail the attempt
     */
    protected R run(JobRun run, P params) {
        return run.playbook(type, params).as(resultType);
    }

    /** Called for the first attempt only. */
    protected void started(Draft draft, Job job, P params) {}

    protected void succeeded(Draft draft, Job job, P params, R result) {}

    /**
     * Called after the last attempt.
     *
     * @param result what the steps reported up to and including the one that failed
     */
    protected void failed(Draft draft, Job job, P params, Failure failure, HostResult result) {}

    /** Called whether or not the job had started. The default treats it as a failure with the code {@code cancelled}. */
    protected void cancelled(Draft draft, Job job, P params) {
        failed(draft, job, params, JobDecider.CANCELLED, HostResult.empty());
    }

    /** Runs an attempt, and binds its result to the hook that records it. */
    final AttemptEnd.Success attempt(JobRun run) {
        P params = params(run.job());
        R result = run(run, params);
        return new AttemptEnd.Success(
                new HostResult(RecordJson.write(result)), (draft, job) -> succeeded(draft, job, params, result));
    }

    final void recordStart(Draft draft, Job job) {
        started(draft, job, params(job));
    }

    final void recordFailure(Draft draft, Job job, Failure failure, HostResult result) {
        failed(draft, job, params(job), failure, result);
    }

    final void recordCancellation(Draft draft, Job job) {
        cancelled(draft, job, params(job));
    }
}
