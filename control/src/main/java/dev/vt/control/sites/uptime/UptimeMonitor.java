package dev.vt.control.sites.uptime;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations.Outcome;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.JobStatus;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.remote.EnvSpec;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.HostRunner;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.site.SiteState;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** Checks the sites that are due, and records the start and end of outages. Runs on its reconciler thread, with a virtual thread per check. */
final class UptimeMonitor implements Reconciler {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int MAX_CONCURRENT_CHECKS = 16;
    /** Each check may append two events to the batch of its org. */
    private static final int MAX_CHECKS_PER_RUN = 64;

    private record Checked(SiteEnv env, Observation seen) {}

    private final ServerContext context;
    private final Uptimes uptimes;
    private final SiteEnvs envs;
    private final SiteHosts hosts;
    private final Jobs jobs;
    private final HostRunner runner;
    private final HostShell shell;

    UptimeMonitor(
            ServerContext context,
            Uptimes uptimes,
            SiteEnvs envs,
            SiteHosts hosts,
            Jobs jobs,
            HostRunner runner,
            HostShell shell) {
        this.context = context;
        this.uptimes = uptimes;
        this.envs = envs;
        this.hosts = hosts;
        this.jobs = jobs;
        this.runner = runner;
        this.shell = shell;
    }

    @Override
    public String name() {
        return "site-uptime";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(5);
    }

    @Override
    public ReconcileReport reconcile() {
        Instant now = context.clock().instant();
        Map<String, UptimeCheck> checks = uptimes.checks();
        Map<String, Uptimes.Results> results = new HashMap<>();
        Function<SiteEnv, Observation> last =
                env -> results.computeIfAbsent(env.orgId(), uptimes::results).of(env);
        List<Checked> due = envs.production().stream()
                .filter(env -> env.installed() && env.state() != SiteState.DELETING && isEnabled(checks.get(env.id())))
                .map(env -> new Checked(env, last.apply(env)))
                .filter(site -> site.seen().isDue(now))
                .sorted(Comparator.comparing(site -> site.seen().checkedAt()))
                .limit(MAX_CHECKS_PER_RUN)
                .toList();
        Map<String, String> verified = new ConcurrentHashMap<>();
        results.values().forEach(org -> verified.putAll(org.verifiedAddresses()));
        due.stream()
                .map(site -> site.env().hostId())
                .distinct()
                .gather(Gatherers.mapConcurrent(MAX_CONCURRENT_CHECKS, id -> verify(hosts.get(id), verified)))
                .flatMap(Optional::stream)
                .forEach(host -> verified.put(host.id(), host.endpoint().address()));
        Map<String, List<Checked>> byOrg = due.stream()
                .gather(Gatherers.mapConcurrent(
                        MAX_CONCURRENT_CHECKS, site -> check(envs.get(site.env().id()), site.seen(), verified)))
                .collect(Collectors.groupingBy(site -> site.env().orgId()));
        List<Outcome> outcomes = new ArrayList<>();
        byOrg.forEach((orgId, sites) ->
                outcomes.add(context.system().asSystem(name(), draft -> record(draft, orgId, sites, verified))));
        // Storing the results is routine, and not worth a line in the log every minute.
        return ReconcileReport.of(
                due.size(),
                outcomes.stream().filter(Outcome.Refused.class::isInstance).toList());
    }

    private static boolean isEnabled(@Nullable UptimeCheck check) {
        return check == null || check.enabled();
    }

    /**
     * Returns the host if it has a new address and vt can sign in there. An org's admin can enter any address, and the server must send requests
     * only to a machine that has the host's key.
     */
    private Optional<SiteHost> verify(SiteHost host, Map<String, String> verified) {
        if (host.endpoint().address().equals(verified.get(host.id()))) {
            return Optional.empty();
        }
        HostRunner.Streams none = new HostRunner.Streams(
                InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
        try {
            return runner.command(shell.target(host), List.of("true"), none, HostShell.after(TIMEOUT)) == 0
                    ? Optional.of(host)
                    : Optional.empty();
        } catch (HostException e) {
            // The sites' status refers to the check of the host, which reports the cause.
            return Optional.empty();
        }
    }

    private Checked check(SiteEnv env, Observation last, Map<String, String> verified) {
        SiteHost host = hosts.get(env.hostId());
        String address = host.endpoint().address();
        Probe probe;
        if (address.equals(verified.get(host.id()))) {
            Set<String> hostnames = requireNonNull(
                            shell.request(env, new NoFields()).env())
                    .hostnames()
                    .stream()
                    .map(EnvSpec.ServerName::name)
                    .collect(Collectors.toSet());
            probe = HomePageProbe.run(url -> runner.page(address, url, TIMEOUT), env.url(), hostnames);
        } else {
            probe = new Probe.Inconclusive("vt has not signed in to host " + host.name() + " at its current address");
        }
        boolean jobRunning = probe instanceof Probe.Paused
                && jobs.unfinishedOfSite(env.siteId()).stream().anyMatch(job -> job.status() == JobStatus.RUNNING);
        return new Checked(env, last.after(probe, jobRunning, context.clock().instant()));
    }

    private void record(Draft draft, String orgId, List<Checked> checked, Map<String, String> verified) {
        Map<String, UptimeCheck> checks = uptimes.checks();
        Set<String> enabled = envs.productionOf(orgId).stream()
                .map(SiteEnv::id)
                .filter(id -> isEnabled(checks.get(id)))
                .collect(Collectors.toSet());
        Map<String, Observation> sites = new HashMap<>(uptimes.results(orgId).sites());
        for (Checked site : checked) {
            SiteEnv env = site.env();
            sites.put(env.id(), site.seen());
            if (enabled.contains(env.id())) {
                UptimeCheck stored = checks.get(env.id());
                transition(env, stored != null && stored.downSince() != null, site.seen())
                        .ifPresent(event -> uptimes.append(draft, env, stored, List.of(event)));
            }
        }
        sites.keySet().retainAll(enabled);
        Map<String, String> addresses = new HashMap<>(verified);
        addresses
                .keySet()
                .retainAll(hosts.inOrg(orgId).stream().map(SiteHost::id).toList());
        uptimes.put(draft, orgId, new Uptimes.Results(sites, addresses));
    }

    private static Optional<UptimeEvent> transition(SiteEnv env, boolean inOutage, Observation seen) {
        if (!inOutage && seen.isDown()) {
            Instant since = requireNonNull(seen.failingSince()).truncatedTo(ChronoUnit.SECONDS);
            return Optional.of(new UptimeEvent.OutageStarted(env.siteName(), since, requireNonNull(seen.detail())));
        }
        return inOutage && seen.isUp()
                ? Optional.of(new UptimeEvent.OutageEnded(env.siteName(), true))
                : Optional.empty();
    }
}
