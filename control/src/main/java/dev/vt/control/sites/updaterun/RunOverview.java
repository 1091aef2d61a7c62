package dev.vt.control.sites.updaterun;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.RunningOperation;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.sites.deploy.UpdateJob;
import dev.vt.control.sites.deploy.UpdateResult;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.inventory.Inventories;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.remote.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reports the unfinished runs, and what the latest run of each org could not update. Thread-safe. */
record RunOverview(UpdateRuns runs, SiteEnvs envs, Jobs jobs, UpdateJob updateJob, Inventories inventories) {
    private static final String NAME = "site update runs";
    private static final Access READ = Access.org("sites:read");

    List<OverviewSource> sources() {
        return List.of(
                OverviewSource.problems(NAME, READ, this::problems),
                OverviewSource.operations(NAME, READ, this::operations));
    }

    private List<ActiveProblem> problems() {
        List<ActiveProblem> problems = new ArrayList<>();
        for (UpdateRun run : runs.latestOfEachOrg()) {
            for (SiteOutcome site : runs.outcomes(run)) {
                if (site.error() != null
                        || !site.reverted().isEmpty()
                        || !site.skipped().isEmpty()) {
                    envs.find(new OrgScope(run.orgId()), site.siteEnvId())
                            .filter(env -> !env.row().deleted())
                            .ifPresent(env -> problems.addAll(problems(run, env, site)));
                }
            }
        }
        return problems;
    }

    private List<ActiveProblem> problems(UpdateRun run, SiteEnv env, SiteOutcome site) {
        Failure error = site.error();
        if (error == null) {
            return Stream.concat(
                            omitted(run, env, "reverted", site.reverted()),
                            omitted(run, env, "skipped", site.skipped()))
                    .toList();
        }
        boolean updatedSince = jobs.latestSucceeded(env, updateJob)
                .filter(job -> job.row().createdAt().isAfter(run.row().createdAt())
                        && !job.id().equals(site.jobId()))
                .isPresent();
        return updatedSince
                ? List.of()
                : List.of(ActiveProblem.warning(
                        "site_update_failed",
                        env.subject(),
                        "site " + env.label() + " could not be updated",
                        error.message(),
                        run.command()));
    }

    /** An update stays a problem until the site has another version of the component, or none. */
    private Stream<ActiveProblem> omitted(UpdateRun run, SiteEnv env, String verb, List<UpdateResult.Omitted> updates) {
        return updates.stream()
                .filter(omitted ->
                        !inventories.hasChanged(env, omitted.update(), run.row().createdAt()))
                .map(omitted -> ActiveProblem.warning(
                        "site_update_" + verb,
                        env.subject(),
                        "the update of " + omitted.update().name() + " to "
                                + omitted.update().newVersion() + " on site " + env.label() + " was " + verb,
                        omitted.reason(),
                        run.command()));
    }

    private List<RunningOperation> operations() {
        return runs.unfinished().stream()
                .map(run -> new RunningOperation(
                        run.id(),
                        RunningOperation.Kind.SITE_UPDATE_RUN,
                        "update_sites",
                        new Subject(Subject.Kind.SITES, null, run.name(), run.owner()),
                        false,
                        runs.outcomes(run).stream()
                                        .filter(site -> site.status().finished())
                                        .count() + " of " + run.name() + " finished",
                        run.row().createdAt(),
                        run.command() + " --wait"))
                .toList();
    }
}
