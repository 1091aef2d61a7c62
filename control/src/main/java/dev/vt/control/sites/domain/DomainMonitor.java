package dev.vt.control.sites.domain;

import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations.Outcome;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.control.sites.site.SiteState;
import dev.vt.kernel.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks hosts about the DNS and certificates of their domains, records changes, and queues {@link AddJob} when a domain needs a certificate or
 * must become primary. Runs on its reconciler thread, with a virtual thread per check.
 */
final class DomainMonitor implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(DomainMonitor.class);
    private static final int MAX_CHECKS_PER_RUN = 32;
    /** Fewer than the ten unauthenticated connections that sshd accepts by default. */
    private static final int MAX_CONCURRENT_CHECKS = 4;

    private final ServerContext context;
    private final SiteDomains domains;
    private final SiteEnvs envs;
    private final SiteHosts hosts;
    private final HostShell shell;
    private final Jobs jobs;
    private final AddJob add;
    /** A check that changes nothing appends no event. A new leader therefore starts from the time of the last change. */
    private final Map<String, Instant> checkedAt = new HashMap<>();

    /** When a move last reset the status of a domain. It is then checked as often as a new one. */
    private final Map<String, Instant> resetAt = new HashMap<>();

    DomainMonitor(
            ServerContext context,
            SiteDomains domains,
            SiteEnvs envs,
            SiteHosts hosts,
            HostShell shell,
            Jobs jobs,
            AddJob add) {
        this.context = context;
        this.domains = domains;
        this.envs = envs;
        this.hosts = hosts;
        this.shell = shell;
        this.jobs = jobs;
        this.add = add;
    }

    @Override
    public String name() {
        return "site-domains";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(5);
    }

    @Override
    public ReconcileReport reconcile() {
        Instant now = context.clock().instant();
        List<SiteDomain> all = domains.all();
        Set<String> ids = all.stream().map(SiteDomain::id).collect(Collectors.toSet());
        checkedAt.keySet().retainAll(ids);
        resetAt.keySet().retainAll(ids);
        List<SiteDomain> due = all.stream()
                .filter(domain -> isDue(domain, now))
                .sorted(Comparator.comparing(this::lastCheck))
                .limit(MAX_CHECKS_PER_RUN)
                .toList();
        due.forEach(domain -> checkedAt.put(domain.id(), now));
        return ReconcileReport.of(
                all.size(),
                due.stream()
                        .gather(Gatherers.mapConcurrent(MAX_CONCURRENT_CHECKS, this::check))
                        .toList());
    }

    private Instant lastCheck(SiteDomain domain) {
        Instant changed = domain.row().updatedAt();
        Instant checked = checkedAt.getOrDefault(domain.id(), changed);
        return checked.isAfter(changed) ? checked : changed;
    }

    private boolean isDue(SiteDomain domain, Instant now) {
        Duration waited = Duration.between(lastCheck(domain), now);
        if (domain.status().dns() == DomainStatus.Dns.UNKNOWN) {
            resetAt.put(domain.id(), domain.row().updatedAt());
        }
        Duration age =
                Duration.between(resetAt.getOrDefault(domain.id(), domain.row().createdAt()), now);
        // The shorter of the two intervals needs no query.
        if (waited.compareTo(DomainPlanner.interval(domain.status(), true, age)) < 0) {
            return false;
        }
        SiteEnv env = envs.get(domain.siteEnvId());
        return waited.compareTo(DomainPlanner.interval(
                                domain.status(), needsJob(env, domain, domain.status(), now), age))
                        >= 0
                && env.installed()
                && env.state() != SiteState.DELETING
                && jobs.unfinishedOfSite(env.siteId()).stream()
                        .noneMatch(job -> job.type().startsWith("domain_"));
    }

    private Outcome check(SiteDomain domain) {
        SiteEnv env = envs.get(domain.siteEnvId());
        HostReport report;
        try {
            report = shell.query(
                    env, "domain_status", HostReport.Request.of(domain, hosts.get(env.hostId())), HostReport.class);
        } catch (ProblemException e) {
            return new Outcome.Refused(e.problem());
        }
        Instant now = context.clock().instant();
        DomainStatus status = DomainPlanner.status(domain.status(), report, null, now);
        if (status.certificate() != null && status.problem() != null) {
            log.warn("a site's domain needs attention hostname={} problem={}", domain.hostname(), status.problem());
        }
        return context.system().asSystem(name(), draft -> {
            // A job that ran during the query has recorded something newer.
            if (domains.live(domain.id()).filter(domain::equals).isPresent()) {
                domains.setStatus(draft, domain, status);
                if (needsJob(env, domain, status, now)) {
                    jobs.enqueue(draft, add, env, DomainJob.Params.of(domain));
                }
            }
        });
    }

    private static boolean needsJob(SiteEnv env, SiteDomain domain, DomainStatus status, Instant now) {
        return DomainPlanner.needsCertificate(status, now)
                || DomainPlanner.move(Address.of(env), domain.hostname(), domain.primaryRequested(), status)
                        .isPresent();
    }
}
