package dev.vt.control.sites.provision;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.JobKind;
import dev.vt.control.sites.job.JobStatus;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.settings.OrgSettings;
import java.time.Duration;
import java.time.Instant;

/** Applies an org's settings, and the configuration of this version of vt, to a host that is already provisioned. */
public final class HostConfigureJob extends JobKind<NoFields, NoFields> {
    /** The job has its host to itself, so one that keeps failing must not run after every check. */
    private static final Duration RETRY_INTERVAL = Duration.ofHours(1);

    private final Jobs jobs;

    private HostConfigureJob(Jobs jobs) {
        super("host_configure", NoFields.class, NoFields.class);
        this.jobs = jobs;
    }

    /** Queues the job for each host of an org whenever those settings change. */
    public static HostConfigureJob register(Jobs jobs, SiteHosts hosts, OrgSettings settings) {
        HostConfigureJob kind = jobs.register(new HostConfigureJob(jobs));
        settings.onHostSettingsChanged((draft, orgId) ->
                hosts.inOrg(orgId).stream().filter(SiteHost::provisioned).forEach(host -> kind.enqueue(draft, host)));
        return kind;
    }

    /** Whether an outdated host should get the job now. */
    boolean isDue(SiteHost host, Instant now) {
        return jobs.latest(host, this)
                .map(job -> {
                    Instant finishedAt = job.finishedAt();
                    return finishedAt != null
                            && (job.status() == JobStatus.SUCCEEDED
                                    || finishedAt.plus(RETRY_INTERVAL).isBefore(now));
                })
                .orElse(true);
    }

    void enqueue(Draft draft, SiteHost host) {
        jobs.enqueue(draft, this, host, new NoFields());
    }
}
