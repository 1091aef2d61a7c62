package dev.vt.control.sites.updaterun;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations.Outcome;
import dev.vt.control.sites.deploy.UpdateJob;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.HostStatus;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.site.SiteState;
import dev.vt.control.sites.updaterun.SiteOutcome.Status;
import dev.vt.eventlog.Precondition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Queues the jobs of unfinished runs, records their outcomes, and prunes old runs. Runs on its reconciler thread only. */
final class RunReconciler implements Reconciler {
    /** An outcome is one event of up to 64 KiB. The event wakes this reconciler for the rest. */
    private static final int MAX_OUTCOMES_PER_BATCH = 32;

    private final ServerContext context;
    private final UpdateRuns runs;
    private final SiteEnvs envs;
    private final SiteHosts hosts;
    private final Jobs jobs;
    private final UpdateJob updateJob;

    RunReconciler(
            ServerContext context, UpdateRuns runs, SiteEnvs envs, SiteHosts hosts, Jobs jobs, UpdateJob updateJob) {
        this.context = context;
        this.runs = runs;
        this.envs = envs;
        this.hosts = hosts;
        this.jobs = jobs;
        this.updateJob = updateJob;
    }

    @Override
    public String name() {
        return "site-update-runs";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(30);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("site_update_run.") || eventType.equals("job.finished");
    }

    @Override
    public ReconcileReport reconcile() {
        List<Outcome> outcomes = new ArrayList<>();
        for (UpdateRun run : runs.unfinished()) {
            outcomes.add(context.system()
                    .asSystem(
                            name(),
                            draft -> runs.unfinished(run.orgId()).ifPresent(current -> advance(draft, current))));
        }
        for (UpdateRun run : runs.expiredAt(context.clock().instant())) {
            outcomes.add(context.system()
                    .asSystem(name(), draft -> runs.append(draft, run, List.of(new UpdateRunEvent.Pruned()))));
        }
        return ReconcileReport.of(outcomes.size(), outcomes);
    }

    private void advance(Draft draft, UpdateRun run) {
        List<SiteOutcome> changed = new ArrayList<>();
        List<String> busyHosts = new ArrayList<>();
        List<SiteEnv> waiting = new ArrayList<>();
        List<SiteOutcome> unfinished = runs.outcomes(run).stream()
                .filter(site -> !site.status().finished())
                .toList();
        if (unfinished.isEmpty()) {
            runs.append(
                    draft.require(new Precondition.ReleaseAll(run.key())), run, List.of(new UpdateRunEvent.Finished()));
            return;
        }
        Map<String, SiteHost> hostsById = new HashMap<>();
        Set<String> busySites = jobs.unfinished().stream()
                .map(job -> job.on().siteId())
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        for (SiteOutcome site : unfinished) {
            if (site.status() == Status.UPDATING) {
                Job job = jobs.find(new OrgScope(run.orgId()), requireNonNull(site.jobId()))
                        .orElse(null);
                if (job == null) {
                    changed.add(SiteOutcome.of(
                            site.siteEnvId(),
                            Status.FAILED,
                            null,
                            Failure.of("job_expired", "its job expired before its outcome was recorded", null)));
                } else if (job.status().finished()) {
                    changed.add(SiteOutcome.of(job));
                } else {
                    busyHosts.add(job.on().hostId());
                }
            } else if (run.cancelRequested()) {
                changed.add(SiteOutcome.of(site.siteEnvId(), Status.CANCELLED, null, null));
            } else {
                SiteEnv env = envs.get(site.siteEnvId());
                Optional<Failure> obstacle = obstacle(env, hostsById.computeIfAbsent(env.hostId(), hosts::get));
                obstacle.ifPresent(failure -> changed.add(SiteOutcome.of(env.id(), Status.SKIPPED, null, failure)));
                // Another job may fail, move or delete the site, so the run decides once that job has ended.
                if (obstacle.isEmpty() && !busySites.contains(env.siteId())) {
                    waiting.add(env);
                }
            }
        }
        List<SiteOutcome> batch = new ArrayList<>(changed.subList(0, Math.min(changed.size(), MAX_OUTCOMES_PER_BATCH)));
        for (SiteEnv env : RunPlanner.plan(waiting, SiteEnv::hostId, busyHosts)) {
            UpdateJob.Params params = new UpdateJob.Params(
                    draft.newId(SiteEnvs.RELEASE_PREFIX), run.plan().selection(), run.id());
            batch.add(SiteOutcome.of(env.id(), Status.UPDATING, jobs.enqueue(draft, updateJob, env, params), null));
        }
        runs.append(
                draft,
                run,
                batch.stream()
                        .<UpdateRunEvent>map(UpdateRunEvent.SiteChanged::new)
                        .toList());
    }

    private static Optional<Failure> obstacle(SiteEnv env, SiteHost host) {
        if (env.row().deleted() || env.state() == SiteState.DELETING) {
            return Optional.of(Failure.of("site_deleted", "the site was deleted during the run", null));
        }
        if (env.state() == SiteState.FAILED) {
            return Optional.of(Failure.of(
                    "site_failed", "the site is in the state failed", "vt sites reset " + env.label() + " --wait"));
        }
        if (host.status() == HostStatus.UNREACHABLE) {
            return Optional.of(Failure.of(
                    Failure.UNREACHABLE,
                    "host " + host.name() + " is unreachable",
                    "vt sites hosts check " + host.name()));
        }
        return Optional.empty();
    }
}
