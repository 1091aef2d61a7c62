package dev.vt.control.sites.inventory;

import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations.Outcome;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.site.SiteState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Checks the production sites whose inventories are due. Runs on its reconciler thread, with a virtual thread per check. */
final class InventoryMonitor implements Reconciler {
    private static final int MAX_CHECKS_PER_RUN = 64;
    /** With the checks of domains, fewer than the ten unauthenticated connections that sshd accepts by default. */
    private static final int MAX_CONCURRENT_CHECKS = 4;

    private final ServerContext context;
    private final Inventories inventories;
    private final SiteEnvs envs;
    private final SiteHosts hosts;
    private final Jobs jobs;
    private final HostShell shell;
    /** By environment. It saves reading the inventories that are not due. */
    private final Map<String, Inventory> known = new HashMap<>();

    InventoryMonitor(
            ServerContext context,
            Inventories inventories,
            SiteEnvs envs,
            SiteHosts hosts,
            Jobs jobs,
            HostShell shell) {
        this.context = context;
        this.inventories = inventories;
        this.envs = envs;
        this.hosts = hosts;
        this.jobs = jobs;
        this.shell = shell;
    }

    @Override
    public String name() {
        return "site-inventories";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(5);
    }

    @Override
    public ReconcileReport reconcile() {
        Instant now = context.clock().instant();
        List<SiteEnv> all = envs.production();
        known.keySet().retainAll(all.stream().map(SiteEnv::id).collect(Collectors.toSet()));
        Map<String, Instant> requests = new HashMap<>();
        List<SiteEnv> due = all.stream()
                .filter(env -> env.installed()
                        && isDue(env, requests.computeIfAbsent(env.orgId(), inventories::requestedAt), now))
                .limit(MAX_CHECKS_PER_RUN)
                .toList();
        Map<String, Failure> unreachable = new ConcurrentHashMap<>();
        return ReconcileReport.of(
                all.size(),
                due.stream()
                        .gather(Gatherers.mapConcurrent(
                                MAX_CONCURRENT_CHECKS, env -> check(envs.get(env.id()), unreachable)))
                        .toList());
    }

    /** Whether no job is changing the environment. */
    static boolean isSettled(SiteEnv env) {
        return env.state() == SiteState.ACTIVE || env.state() == SiteState.FAILED;
    }

    private boolean isDue(SiteEnv env, Instant requestedAt, Instant now) {
        Inventory cached = known.get(env.id());
        if (!isSettled(env) || (cached != null && !cached.isDue(env, requestedAt, now))) {
            return false;
        }
        Optional<Inventory> stored = inventories.of(env);
        stored.ifPresent(inventory -> known.put(env.id(), inventory));
        boolean requested =
                stored.map(Inventory::attemptedAt).orElse(env.row().createdAt()).isBefore(requestedAt);
        return stored.map(inventory -> inventory.isDue(env, requestedAt, now)).orElse(true)
                && (requested || jobs.unfinishedOfSite(env.siteId()).isEmpty());
    }

    /** @param unreachable by host, so that the sites of such a host do not each wait for a connection */
    private Outcome check(SiteEnv env, Map<String, Failure> unreachable) {
        if (env.row().deleted()
                || !isSettled(env)
                || context.leadership().epoch().isEmpty()) {
            return new Outcome.Unchanged();
        }
        Instant started = context.clock().instant();
        int version = env.row().resourceVersion();
        Failure failure = unreachable.get(env.hostId());
        if (failure == null) {
            try {
                return store(env, new Inventory(started, version, null, started, ask(env)));
            } catch (HostException e) {
                failure = e.failure();
            }
            if (failure.noConnection()) {
                unreachable.put(env.hostId(), failure);
            }
        }
        Optional<Inventory> last = inventories.of(env);
        return store(
                env,
                new Inventory(
                        started,
                        version,
                        failure,
                        last.map(Inventory::checkedAt).orElse(null),
                        last.map(Inventory::installed).orElse(null)));
    }

    private Installed ask(SiteEnv env) {
        Installed installed = shell.query(env, "updates", new NoFields(), Installed.class);
        if (installed.wordpressVersion().isEmpty()) {
            String host = hosts.get(env.hostId()).name();
            throw new HostException(Failure.of(
                    "host_outdated",
                    "host " + host + " has an earlier version of vt-site",
                    "vt sites hosts provision " + host + " --wait"));
        }
        return installed;
    }

    private Outcome store(SiteEnv env, Inventory inventory) {
        return context.system().asSystem(name(), draft -> inventories.put(draft, env, inventory));
    }
}
