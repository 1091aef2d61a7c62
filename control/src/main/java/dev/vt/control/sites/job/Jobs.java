package dev.vt.control.sites.job;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.site.SiteState;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The facade for jobs: registers their kinds, queues them and looks them up. Thread-safe. */
public final class Jobs extends ResourceQueries<Job> {
    private static final int MAX_UNFINISHED_PER_SITE = 50;

    private final Map<String, JobKind<?, ?>> kinds = new ConcurrentHashMap<>();
    private final Mutations mutations;

    public Jobs(StateReader state, Mutations mutations) {
        super(state, Job.TYPE);
        this.mutations = mutations;
    }

    /** Call it while the domain is wired. Returns its argument. */
    public <K extends JobKind<?, ?>> K register(K kind) {
        if (kinds.putIfAbsent(kind.type(), kind) != null) {
            throw new IllegalArgumentException("two kinds of job are named " + kind.type());
        }
        return kind;
    }

    /**
     * Queues a job on an environment, and names it in the receipt. Refuses the draft if the environment cannot take it.
     *
     * @return the id of the job
     */
    public <P extends Record> String enqueue(Draft draft, JobKind<P, ?> kind, SiteEnv env, P params) {
        return enqueue(draft, kind, env, null, params);
    }

    /** Queues a job that also reads from another environment of the site. */
    public <P extends Record> String enqueue(
            Draft draft, JobKind<P, ?> kind, SiteEnv env, @Nullable SiteEnv source, P params) {
        requireUsable(draft, env, kind.acceptsUninstalledEnv());
        if (source != null) {
            requireUsable(draft, source, false);
        }
        JobTarget target =
                new JobTarget(env.label(), env.hostId(), env.siteId(), env.id(), source == null ? null : source.id());
        return enqueue(draft, kind, env.orgId(), target, params);
    }

    /** Queues a job that has its host to itself. */
    public <P extends Record> String enqueue(Draft draft, JobKind<P, ?> kind, SiteHost host, P params) {
        draft.require(new Precondition.Alive(host.key()), Refusals.deletedProblem());
        return enqueue(draft, kind, host.orgId(), new JobTarget(host.name(), host.id(), null, null, null), params);
    }

    /** Queues a job on an environment that the same draft creates. */
    public <P extends Record> String enqueue(
            Draft draft, JobKind<P, ?> kind, String orgId, JobTarget target, P params) {
        if (target.siteId() != null && unfinishedOfSite(target.siteId()).size() >= MAX_UNFINISHED_PER_SITE) {
            draft.refuse(Problem.of(
                            ErrorCode.INVALID_STATE,
                            "the site already has " + MAX_UNFINISHED_PER_SITE + " unfinished jobs")
                    .withHint("vt sites jobs list --status queued"));
        }
        String id = draft.newId(Job.TYPE.idPrefix());
        JobEvent queued = new JobEvent.Queued(
                kind.type(), target, RecordJson.write(params).toString());
        draft.append(JobEvent.CODEC.encode(Job.TYPE.key(id), Owner.org(orgId), queued))
                .id("job", id)
                .started("job", id)
                .change(new Change("create", "job", id, kind.type(), "queued", false));
        return id;
    }

    /** Refuses the draft if the environment is being deleted or, unless that is accepted, could not be created. */
    public static void requireUsable(Draft draft, SiteEnv env, boolean acceptUninstalled) {
        draft.require(new Precondition.Alive(env.key()), Refusals.deletedProblem());
        if (env.state() == SiteState.DELETING) {
            draft.refuse(Problem.of(ErrorCode.INVALID_STATE, env.label() + " is being deleted"));
        } else if (env.state() == SiteState.FAILED && !env.installed() && !acceptUninstalled) {
            draft.refuse(Problem.of(ErrorCode.INVALID_STATE, "the creation of " + env.label() + " did not succeed")
                    .withHint("vt sites reset " + env.label() + " --wait"));
        }
    }

    /**
     * Runs a mutation that queues one job, and responds with that job. It records the call in the audit log, so declare the endpoint
     * {@code audited()}, with {@link Signature.Kind#START} and the response {@link Job}.
     *
     * @param attempt queues the job and returns its id
     */
    public Reply submit(Call call, Function<Draft, String> attempt) {
        return mutations.run(
                call,
                draft -> {
                    String id = attempt.apply(draft);
                    Audit.allowed(
                            draft.resource(id),
                            call,
                            call.endpoint().safeguards().action(),
                            id);
                },
                id -> find(call.org(), id).map(Job.TYPE::json));
    }

    /** Returns the queued and running jobs of all orgs, oldest first. */
    public List<Job> unfinished() {
        return select("finished_at IS NULL");
    }

    public List<Job> unfinishedOfSite(String siteId) {
        return select("finished_at IS NULL AND site_id = ?", siteId);
    }

    public List<Job> unfinishedOnHost(String hostId) {
        return select("finished_at IS NULL AND host_id = ?", hostId);
    }

    /** Returns the newest retained job of a kind on an environment. */
    public Optional<Job> latest(SiteEnv env, JobKind<?, ?> kind) {
        return select("id = (SELECT max(id) FROM jobs WHERE site_env_id = ? AND type = ?)", env.id(), kind.type())
                .stream()
                .findFirst();
    }

    public Optional<Job> latest(SiteHost host, JobKind<?, ?> kind) {
        return select("id = (SELECT max(id) FROM jobs WHERE host_id = ? AND type = ?)", host.id(), kind.type()).stream()
                .findFirst();
    }

    public Optional<Job> latestSucceeded(SiteEnv env, JobKind<?, ?> kind) {
        return select(
                        "id = (SELECT max(id) FROM jobs WHERE site_env_id = ? AND type = ? AND status = 'succeeded')",
                        env.id(),
                        kind.type())
                .stream()
                .findFirst();
    }

    /** Returns those of the ids whose jobs have not been pruned. */
    public Set<String> retained(List<String> ids) {
        return state.read(handle -> handle.createQuery("SELECT id FROM jobs WHERE id = ANY(:ids)")
                .bindArray("ids", String.class, ids)
                .mapTo(String.class)
                .set());
    }

    Job get(String id) {
        return select("id = ?", id).getFirst();
    }

    List<Job> finishedBefore(Instant time, int limit) {
        return select("id IN (SELECT id FROM jobs WHERE finished_at < ? ORDER BY finished_at LIMIT ?)", time, limit);
    }

    JobKind<?, ?> kind(Job job) {
        return kinds.getOrDefault(job.type(), UnknownKind.INSTANCE);
    }

    /** Stands in for a kind that a newer server queued. */
    private static final class UnknownKind extends JobKind<NoFields, NoFields> {
        static final UnknownKind INSTANCE = new UnknownKind();

        private UnknownKind() {
            super("unknown", NoFields.class, NoFields.class);
        }

        @Override
        protected NoFields run(JobRun run, NoFields params) {
            throw new HostException(Failure.of(
                    "unknown_job_type",
                    "the leader does not know jobs of type " + run.job().type(),
                    "finish upgrading the servers"));
        }
    }

    /** Returns the jobs that failed after this time, unless a job of the same type was queued on the same target later. */
    List<Job> lastFailedSince(Instant time) {
        return select("""
                status = 'failed' AND finished_at > ? AND NOT EXISTS (
                    SELECT 1 FROM jobs later WHERE later.id > jobs.id AND later.type = jobs.type AND later.host_id = jobs.host_id
                    AND later.site_env_id IS NOT DISTINCT FROM jobs.site_env_id)""", time);
    }
}
