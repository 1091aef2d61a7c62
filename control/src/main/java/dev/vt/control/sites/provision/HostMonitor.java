package dev.vt.control.sites.provision;

import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.sites.host.Finding;
import dev.vt.control.sites.host.HostStatus;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.kernel.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Gatherers;

/** Checks the provisioned hosts periodically, records what has changed, and updates outdated ones. Runs on its reconciler thread, with a virtual thread per check. */
final class HostMonitor implements Reconciler {
    private static final int MAX_CONCURRENT_CHECKS = 8;

    private final SiteHosts hosts;
    private final HostChecks checks;
    private final SystemMutations system;
    private final HostConfigureJob configure;
    private final Clock clock;

    HostMonitor(SiteHosts hosts, HostChecks checks, SystemMutations system, HostConfigureJob configure, Clock clock) {
        this.hosts = hosts;
        this.checks = checks;
        this.system = system;
        this.configure = configure;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "site-hosts";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(5);
    }

    @Override
    public ReconcileReport reconcile() {
        List<SystemMutations.Outcome> outcomes = hosts.all().stream()
                .filter(host -> host.status() == HostStatus.ACTIVE || host.status() == HostStatus.UNREACHABLE)
                .gather(Gatherers.mapConcurrent(MAX_CONCURRENT_CHECKS, this::check))
                .toList();
        return ReconcileReport.of(outcomes.size(), outcomes);
    }

    private SystemMutations.Outcome check(SiteHost host) {
        HostChecks.Result result;
        try {
            result = checks.check(host, null);
        } catch (ProblemException e) {
            return new SystemMutations.Outcome.Refused(e.problem());
        }
        boolean sameStatus = (host.status() == HostStatus.ACTIVE) == (result.noConnection() == null);
        boolean update = result.outdated() && configure.isDue(host, clock.instant());
        boolean samePhp = Objects.equals(result.phpOf(host), host.php());
        if (!update && sameStatus && samePhp && codes(result.findings()).equals(codes(host.findings()))) {
            return new SystemMutations.Outcome.Unchanged();
        }
        return system.asSystem(name(), draft -> {
            checks.record(draft, host, result);
            if (update) {
                configure.enqueue(draft, host);
            }
        });
    }

    private static List<String> codes(List<Finding> findings) {
        return findings.stream().map(Finding::code).toList();
    }
}
