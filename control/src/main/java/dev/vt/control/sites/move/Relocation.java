package dev.vt.control.sites.move;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvEvent;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.host.SiteHostEvent;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobRun;
import dev.vt.control.sites.lifecycle.EnvLifecycle;
import dev.vt.control.sites.site.Site;
import dev.vt.control.sites.site.SiteEvent;
import dev.vt.control.sites.site.Sites;
import dev.vt.eventlog.Precondition;
import java.util.List;

/** Records that a site is on the host of the running job. Thread-safe. */
record Relocation(SiteHosts hosts, Sites sites, SiteEnvs envs, EnvLifecycle lifecycle) {
    void record(Draft draft, Job job) {
        SiteHost host = hosts.get(job.on().hostId());
        Site site = sites.get(requireNonNull(job.on().siteId()));
        draft.require(new Precondition.Alive(host.key()), Refusals.deletedProblem())
                .append(SiteEvent.CODEC.encode(site.key(), site.owner(), new SiteEvent.Moved(host.id())));
        // Advances the version of the host, so that a concurrent deletion of the host sees this site.
        hosts.append(draft, host, new SiteHostEvent.SiteAdded(site.id()));
        moveEnvs(draft, job);
    }

    /** Follows {@link #record}. Each environment has a batch of its own, because it may have many domains. */
    void complete(JobRun run) {
        // A request may have added an environment on the previous host while the first batch was prepared.
        run.commit(draft -> moveEnvs(draft, run.job()));
        for (SiteEnv env : envsOf(run.job())) {
            run.commit(draft -> lifecycle.moved(draft, env));
        }
    }

    /** Returns production first, and each copy after its source. */
    List<SiteEnv> envsOf(Job job) {
        return envs.ofSite(requireNonNull(job.on().siteId()));
    }

    private void moveEnvs(Draft draft, Job job) {
        String hostId = job.on().hostId();
        envsOf(job).stream()
                .filter(env -> !env.hostId().equals(hostId))
                .forEach(env -> envs.append(draft, env, new SiteEnvEvent.Moved(hostId)));
    }
}
