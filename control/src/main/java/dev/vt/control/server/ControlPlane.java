package dev.vt.control.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.alerts.alert.AlertMonitor;
import dev.vt.control.apps.secret.SecretDelivery;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.backupstore.Rehearsal;
import dev.vt.control.cluster.membership.DepartedException;
import dev.vt.control.cluster.membership.Departures;
import dev.vt.control.cluster.membership.ServerAddresses;
import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.cluster.store.ControlStore;
import dev.vt.control.cluster.store.DataDir;
import dev.vt.control.crypto.ca.Authorities;
import dev.vt.control.crypto.ca.ServerCertificates;
import dev.vt.control.crypto.ca.ServerTls;
import dev.vt.control.crypto.masterkey.MasterKeyCheck;
import dev.vt.control.crypto.masterkey.Rewrapping;
import dev.vt.control.fleet.liveness.Liveness;
import dev.vt.control.framework.http.Dispatcher;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ReconcilerRunner;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.IamDomain;
import dev.vt.control.iam.audit.DenyAudits;
import dev.vt.control.iam.auth.CredentialChanges;
import dev.vt.control.network.certificate.ApiCertificate;
import dev.vt.control.network.certificate.ApiCertificateSource;
import dev.vt.control.transport.machineapi.NodeLinks;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.raft.RaftEventLog;
import dev.vt.eventlog.store.EventStore;
import dev.vt.kernel.DiskUsage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lifecycle of a server: opens the store, waits until it may serve, then serves requests and runs the reconcilers.
 * {@link Domains} builds its components, and {@link Listeners} opens its ports.
 */
public final class ControlPlane implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ControlPlane.class);

    private final ServerOptions options;
    private final Domains domains;
    private volatile @Nullable ApiCertificate publicCertificate;
    private volatile boolean acme;
    private volatile boolean rehearsal;
    private final ClusterDomain cluster;
    private final ServerGroup group;
    private final CredentialChanges credentialChanges =
            new CredentialChanges(() -> projections().core());
    /** What {@link #close} closes, last started first. */
    private final Deque<AutoCloseable> running = new ArrayDeque<>();

    private final Listeners listeners;

    private ControlPlane(ServerOptions options) {
        this.options = options;
        this.domains = new Domains(options, new Domains.RunningServer() {
            @Override
            public List<ActiveProblem> apiCertificateProblems() {
                ApiCertificate certificate = publicCertificate;
                return certificate == null ? List.of() : certificate.problems();
            }

            @Override
            public boolean usesAcme() {
                return acme;
            }

            @Override
            public Dispatcher dispatcher() {
                return listeners.dispatcher();
            }

            @Override
            public Map<String, String> readiness() {
                return ControlPlane.this.readiness();
            }
        });
        this.cluster = domains.cluster;
        this.group = domains.group;
        this.listeners = new Listeners(options, domains, running::push);
    }

    /**
     * Opens the store, starts serving, and starts the reconcilers.
     *
     * @throws IllegalArgumentException if the features conflict with each other; nothing is left running
     */
    public static ControlPlane start(ServerOptions options) {
        return start(options, null);
    }

    /** @param apiCertificate for the public name of the API; null if this server is configured with none */
    public static ControlPlane start(ServerOptions options, @Nullable ApiCertificateSource apiCertificate) {
        ControlPlane server = new ControlPlane(options);
        try {
            server.open(apiCertificate);
            return server;
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private void open(@Nullable ApiCertificateSource apiCertificate) {
        acme = apiCertificate instanceof ApiCertificateSource.Acme;
        group.requireUndiverged();
        running.push(cluster.metrics);
        if (group.isRaft()) {
            cluster.metrics.useRaftMode();
        }
        cluster.store.open(
                domains.schemas,
                () -> group.openStore(
                        domains.projections,
                        domains.schemas,
                        new EventStore.Config(16, cluster.metrics, credentialChanges)));
        running.push(cluster.store);
        rehearsal = Rehearsal.isOn(cluster.store);
        cluster.time.start();
        running.push(cluster.time);
        cluster.config.start();
        running.push(cluster.config);
        Departures departures = group.departures();
        departures.start();
        running.push(departures);
        departures.ofSelf().ifPresent(reason -> {
            throw new DepartedException(cluster.serverId, reason);
        });
        cluster.term.start();
        running.push(cluster.term);
        awaitLeadership();
        if (domains.iam.users.any()) {
            domains.iam.bootstrapCode.consume();
        } else {
            domains.iam.bootstrapCode.write();
        }
        boolean opens = MasterKeyCheck.passes(cluster.store, cluster.context.system(), options.keys());
        cluster.metrics.set(Families.MASTER_KEY_OK, List.of(ServerMetrics.Reading.of(opens ? 1 : 0)));
        cluster.authorities.open(cluster.context.system());
        ServerTls tls = ServerTls.issue(
                cluster.authorities.get().issuer(),
                List.of(options.listen(), options.grpcListen()),
                Stream.concat(
                                ServerAddresses.parse(options.self().addresses()).stream()
                                        .flatMap(addresses -> addresses.hosts().stream()),
                                options.registries().names().stream())
                        .toList());
        running.push(domains.network.serverNames.publish(
                cluster.serverId, tls.certificate(), cluster.store, cluster.context.system()));
        cluster.metrics.beforeScrape(new ServerGauges(cluster, tls, this::readiness));
        if (apiCertificate != null || group.isRaft()) {
            ApiCertificate started =
                    ApiCertificate.start(apiCertificate, group.isRaft(), options.dataDir(), cluster, tls);
            running.push(started);
            publicCertificate = started;
        }
        listeners.serveHttp(tls, credentialChanges);
        followAuthorities(tls);
        listeners.serveGrpc(tls, () -> readiness().values().stream().allMatch("ok"::equals));
        if (group.isRaft()) {
            group.comparison().start();
            running.push(group.comparison());
        }
        running.push(domains.compute.usage.start(options.dataDir(), group.requestRates()));
        options.telemetry().exportMetrics(cluster.metrics::scrapeAsPrometheusText);
        if (options.reconciles()) {
            reconcile();
        }
    }

    /**
     * Starts gossip and the probes of nodes. Without them, heartbeats alone decide the health of nodes.
     *
     * @param host the name or address that this server advertises; may be a wildcard
     */
    public void startGossip(String host) {
        // The original nodes would accept the messages of a rehearsal.
        if (!rehearsal) {
            running.push(domains.fleet.gossip.start(host));
        }
    }

    /** Renews this server's certificates before they expire and after a CA rotation. */
    private void followAuthorities(ServerTls tls) {
        ServerCertificates certificates =
                new ServerCertificates(cluster.authorities, tls, group.member(), options.clock());
        cluster.authorities.follow(() -> {
            DataDir.publish(
                    options.dataDir().resolve("ca.pem"),
                    cluster.authorities.get().pem());
            certificates.renew();
        });
        running.push(cluster.authorities);
        certificates.start();
        running.push(certificates);
        if (options.raft() != null) {
            options.raft().tls().refuse(group.departures()::isGone);
        }
    }

    private void reconcile() {
        running.push(domains.sites.start());
        running.push(domains.iam.lastUses.start());
        ReconcilerRunner reconcilers =
                new ReconcilerRunner(reconcilers(), cluster.store, cluster.term, cluster.metrics);
        reconcilers.start();
        running.push(reconcilers);
    }

    /** Returns all reconcilers. A simulation that has its own clock disables them in the options, and runs them itself. */
    public List<Reconciler> reconcilers() {
        List<Reconciler> all = new ArrayList<>(domains.reconcilers());
        all.addAll(domains.fleet.reconcilers());
        all.add(rewrapping());
        if (rehearsal) {
            all.removeIf(reconciler -> !Rehearsal.RECONCILERS.contains(reconciler.name()));
        }
        return all;
    }

    /** Rewraps the sealed records of all features, and those of the CA, which is not a feature. */
    private Rewrapping rewrapping() {
        List<SealedRecords> sealed = new ArrayList<>(domains.collect(Feature::sealedRecords));
        sealed.add(Authorities.RECORDS);
        return new Rewrapping(
                cluster.store,
                cluster.context.system(),
                options.keys(),
                sealed,
                left -> cluster.metrics.set(Families.REWRAP_REMAINING, List.of(ServerMetrics.Reading.of(left))));
    }

    private void awaitLeadership() {
        StartWait wait = group.isRaft() ? StartWait.RAFT : StartWait.STANDBY;
        try {
            boolean standby = wait.until(cluster.term::await, () -> {
                group.failure().ifPresent(reason -> {
                    throw new IllegalStateException(reason);
                });
                return group.isRaft() && Authorities.exists(cluster.store);
            });
            if (standby && !group.isRaft()) {
                log.warn("another server is the leader; this one serves reads as a standby");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Map<String, String> readiness() {
        Map<String, String> checks = new TreeMap<>();
        checks.put("log", cluster.store.store().halted().isPresent() ? "apply has halted" : "ok");
        checks.put("leader", group.follows() || cluster.term.epoch().isPresent() ? "ok" : "no leader is known");
        DiskUsage disk = cluster.disk.get();
        if (disk.level() == DiskUsage.Level.FULL) {
            checks.put("disk", disk.problem());
        }
        group.failure().ifPresent(reason -> checks.put("raft", reason));
        if (group.comparison().isDiverged()) {
            checks.put("state", "differs from the other servers; it must be seeded again");
        }
        group.departures().ofSelf().ifPresent(reason -> {
            checks.remove("leader");
            checks.put("member", reason + ": it must join again with an empty data directory");
        });
        return checks;
    }

    /**
     * Whether this server was asked to leave and has been removed from the Raft group, so that it can stop without
     * affecting the quorum.
     */
    public boolean hasLeft() {
        return group.hasLeft();
    }

    /** Returns why this server cannot continue until its process is restarted; empty while it can. */
    public Optional<String> failure() {
        return group.failure().or(cluster.time::failure);
    }

    /** Whether the cluster has other servers in Raft mode, which clients can use instead of this one. */
    public boolean hasPeers() {
        return group.comparison().hasPeers();
    }

    /** Returns the Raft log. Available only in Raft mode, once the store is open. */
    public RaftEventLog raftLog() {
        return group.raftLog();
    }

    /** Returns the bound gRPC port, which nodes and edges use. */
    public int grpcPort() {
        return domains.grpc.port();
    }

    /** Returns the streams of the nodes that are connected to this server; for tests. */
    public NodeLinks nodeLinks() {
        return domains.grpc;
    }

    /** Returns the bound HTTP port. */
    public int httpPort() {
        return listeners.httpPort();
    }

    /** Returns the endpoints of all features. */
    public List<Endpoint> endpoints() {
        return domains.collect(Feature::endpoints);
    }

    public ObjectNode openApi() {
        return domains.openApi();
    }

    /** For tests, and for callers outside the HTTP layer. */
    public ControlStore store() {
        return cluster.store;
    }

    /** For tests that act as a controller. */
    public SystemMutations system() {
        return cluster.context.system();
    }

    /** For tests, which cannot wait a minute for denials to be recorded. */
    public DenyAudits denials() {
        return domains.iam.denials;
    }

    /** For tests, which call its parts directly. */
    public <F extends Feature> F feature(Class<F> type) {
        return type.cast(
                domains.features.stream().filter(type::isInstance).findFirst().orElseThrow());
    }

    /** For tests, which run its periodic work directly. */
    public IamDomain iam() {
        return domains.iam;
    }

    /** For tests, which advance the clock instead of waiting for the next scan. */
    public AlertMonitor alertMonitor() {
        return domains.alerts.monitor;
    }

    /** For simulations without gossip, which otherwise calls {@link Liveness#tick}. */
    public Liveness liveness() {
        return domains.fleet.heartbeats.liveness();
    }

    /** For the node plane. */
    public SecretDelivery secretDelivery() {
        return domains.apps.secretDelivery;
    }

    /** Returns the projections of all features. */
    public ProjectionSet projections() {
        return domains.projections;
    }

    /** Returns the schemas of all event types. */
    public EventSchemas eventSchemas() {
        return domains.schemas;
    }

    /** Stops accepting requests, lets running ones finish, then stops everything else. */
    @Override
    public void close() {
        while (!running.isEmpty()) {
            AutoCloseable next = running.pop();
            try {
                next.close();
            } catch (Exception e) {
                log.error("cannot close what={}", next.getClass().getSimpleName(), e);
            }
        }
    }
}
