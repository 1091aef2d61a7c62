package dev.vt.control.sites.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.sites.host.HostStatus;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobKind;
import dev.vt.control.sites.job.JobRun;
import dev.vt.control.sites.job.JobStatus;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.site.Site;
import dev.vt.control.sites.site.Sites;
import dev.vt.eventlog.SideOperation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Pauses the sites on a lost host that returns after they were recovered elsewhere. They would otherwise take orders and run cron a second time.
 * Runs on its reconciler thread.
 */
final class StaleCopies implements Reconciler {
    /** A side record per host whose sites have yet to be paused. Its content changes with each recovery. */
    private static final String MARK = "site_host_stale_copies";

    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(10);

    private final ServerContext context;
    private final SiteHosts hosts;
    private final Sites sites;
    private final Jobs jobs;
    private final FenceJob fence;

    StaleCopies(ServerContext context, SiteHosts hosts, Sites sites, Jobs jobs) {
        this.context = context;
        this.hosts = hosts;
        this.sites = sites;
        this.jobs = jobs;
        this.fence = jobs.register(new FenceJob());
    }

    void mark(Draft draft, SiteHost lost) {
        draft.side(new SideOperation.Put(MARK, lost.id(), draft.newId("mark").getBytes(UTF_8), null));
    }

    @Override
    public String name() {
        return "site-stale-copies";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(1);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals("site_host.status_changed");
    }

    @Override
    public ReconcileReport reconcile() {
        Instant now = context.clock().instant();
        List<SystemMutations.Outcome> outcomes = hosts.all().stream()
                .filter(host ->
                        host.status() == HostStatus.ACTIVE && markOf(host.id()).isPresent())
                .filter(host -> jobs.latest(host, fence)
                        .map(job -> allowsAnother(job, now))
                        .orElse(true))
                .map(host ->
                        context.system().asSystem(name(), draft -> jobs.enqueue(draft, fence, host, new NoFields())))
                .toList();
        return ReconcileReport.of(outcomes.size(), outcomes);
    }

    private static boolean allowsAnother(Job job, Instant now) {
        Instant finishedAt = job.finishedAt();
        return finishedAt != null
                && (job.status() == JobStatus.SUCCEEDED
                        || finishedAt.plus(RETRY_INTERVAL).isBefore(now));
    }

    private Optional<String> markOf(String hostId) {
        return context.state().side(MARK, hostId).map(mark -> new String(mark.content(), UTF_8));
    }

    /** @param mark the one that the host had when the job chose the sites */
    private record Fenced(String mark) {}

    private record Fence(List<String> siteIds) {}

    private final class FenceJob extends JobKind<NoFields, Fenced> {
        FenceJob() {
            super("host_fence", NoFields.class, Fenced.class);
        }

        @Override
        protected Fenced run(JobRun run, NoFields params) {
            SiteHost host = run.host();
            String mark = markOf(host.id()).orElse("");
            List<String> elsewhere = sites.inOrg(host.orgId()).stream()
                    .filter(site -> !site.hostId().equals(host.id()))
                    .map(Site::id)
                    .toList();
            run.playbook(type(), new Fence(elsewhere));
            return new Fenced(mark);
        }

        @Override
        protected void succeeded(Draft draft, Job job, NoFields params, Fenced result) {
            if (markOf(job.on().hostId()).filter(result.mark()::equals).isPresent()) {
                draft.side(new SideOperation.Delete(MARK, job.on().hostId()));
            }
        }
    }
}
