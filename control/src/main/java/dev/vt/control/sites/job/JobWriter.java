package dev.vt.control.sites.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.control.cluster.config.section.SitesSection;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.remote.HostResult;
import dev.vt.control.sites.site.SiteState;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Decision;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Adds the transitions of a job to a draft, each with its claims, its lease, the state of its environment and the hooks of its kind. */
final class JobWriter {
    static final Duration LEASE = Duration.ofSeconds(60);

    private static final String LEASE_KIND = "job_lease";

    private final StateReader state;
    private final Jobs jobs;
    private final SiteEnvs envs;
    private final Supplier<SitesSection> config;

    JobWriter(StateReader state, Jobs jobs, SiteEnvs envs, Supplier<SitesSection> config) {
        this.state = state;
        this.jobs = jobs;
        this.envs = envs;
        this.config = config;
    }

    void start(Draft draft, Job job, int slot, String serverId) {
        Optional<SiteEnv> env = liveEnv(job);
        SiteState previous = job.attempt() == 0 ? env.map(SiteEnv::state).orElse(null) : null;
        String hostId = hostOf(job, env);
        append(draft, job, new JobEvent.Started(job.attempt() + 1, slot, serverId, previous));
        if (!hostId.equals(job.on().hostId())) {
            draft.append(JobEvent.CODEC.encode(job.key(), job.owner(), new JobEvent.Reassigned(hostId)));
        }
        claims(job, hostId, slot).forEach(draft::require);
        renewLease(draft, job);
        JobKind<?, ?> kind = jobs.kind(job);
        env.ifPresent(target -> {
            draft.expect(target.key(), target.row().resourceVersion());
            kind.stateWhileRunning().ifPresent(next -> envs.setState(draft, target, next));
        });
        if (job.attempt() == 0) {
            kind.recordStart(draft, job);
        }
    }

    /** Returns the host on which the job runs, or will run. */
    String hostOf(Job job, Optional<SiteEnv> env) {
        boolean follows = job.status() == JobStatus.QUEUED && !jobs.kind(job).changesHost();
        return env.filter(_ -> follows).map(SiteEnv::hostId).orElse(job.on().hostId());
    }

    static List<Precondition> claims(Job job, String hostId, int slot) {
        String siteId = job.on().siteId();
        if (siteId == null) {
            return IntStream.range(0, JobPlanner.HOST_SLOTS)
                    .mapToObj(each -> slotClaim(job, hostId, each))
                    .toList();
        }
        return List.of(new Precondition.Claim("site_job", siteId, job.key()), slotClaim(job, hostId, slot));
    }

    private static Precondition slotClaim(Job job, String hostId, int slot) {
        return new Precondition.Claim("site_host_slot", hostId + "/" + slot, job.key());
    }

    /** Ends the running attempt, and returns the event that does so. */
    JobEvent end(Draft draft, Job job, AttemptEnd end) {
        JobEvent event = JobDecider.end(job, end, config.get().jobAttempts(), draft.now());
        append(draft, job, event);
        draft.require(new Precondition.ReleaseAll(job.key())).side(new SideOperation.Delete(LEASE_KIND, job.id()));
        if (event instanceof JobEvent.Finished finished) {
            finish(
                    draft,
                    job,
                    finished,
                    end instanceof AttemptEnd.Failed failed ? failed.result() : HostResult.empty());
        }
        if (end instanceof AttemptEnd.Success success) {
            success.record().accept(draft, job);
        }
        return event;
    }

    /** Returns whether anything changed. */
    boolean cancel(Draft draft, Job job) {
        return switch (JobDecider.cancel(job)) {
            case Decision.Refused<JobEvent>(var problem) -> {
                draft.refuse(problem);
                yield false;
            }
            case Decision.Accepted<JobEvent>(var events) -> {
                for (JobEvent event : events) {
                    append(draft, job, event);
                    if (event instanceof JobEvent.Finished finished) {
                        finish(draft, job, finished, HostResult.empty());
                    }
                }
                yield !events.isEmpty();
            }
        };
    }

    private void finish(Draft draft, Job job, JobEvent.Finished finished, HostResult result) {
        JobKind<?, ?> kind = jobs.kind(job);
        liveEnv(job)
                .ifPresent(env -> JobDecider.stateAfter(job, effectOf(kind), finished)
                        .ifPresent(next -> envs.setState(draft, env, next)));
        if (finished.status() == JobStatus.CANCELLED) {
            kind.recordCancellation(draft, job);
        } else if (finished.error() != null) {
            kind.recordFailure(draft, job, finished.error(), result);
        }
    }

    void prune(Draft draft, Job job) {
        append(draft, job, new JobEvent.Pruned());
    }

    void renewLease(Draft draft, Job job) {
        draft.side(new SideOperation.Put(
                LEASE_KIND, job.id(), draft.now().plus(LEASE).toString().getBytes(UTF_8), null));
    }

    boolean leaseExpired(Job job, Instant now) {
        return state.side(LEASE_KIND, job.id())
                .map(lease -> Instant.parse(new String(lease.content(), UTF_8)).isBefore(now))
                .orElse(true);
    }

    Optional<SiteEnv> liveEnv(Job job) {
        return Optional.ofNullable(job.on().siteEnvId())
                .flatMap(id -> envs.find(new OrgScope(job.orgId()), id))
                .filter(env -> !env.row().deleted());
    }

    private static void append(Draft draft, Job job, JobEvent event) {
        draft.expect(job.key(), job.row().resourceVersion())
                .append(JobEvent.CODEC.encode(job.key(), job.owner(), event));
    }

    private static JobDecider.EnvEffect effectOf(JobKind<?, ?> kind) {
        if (kind.createsEnv()) {
            return JobDecider.EnvEffect.CREATES;
        }
        return kind.stateWhileRunning().isPresent() ? JobDecider.EnvEffect.CHANGES_STATE : JobDecider.EnvEffect.NONE;
    }
}
