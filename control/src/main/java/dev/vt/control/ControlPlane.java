package dev.vt.control;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.audit.DenyAudits;
import dev.vt.control.auth.CredentialChanges;
import dev.vt.control.auth.Gatekeeper;
import dev.vt.control.auth.KnownCallers;
import dev.vt.control.auth.Owners;
import dev.vt.control.auth.PasswordHash;
import dev.vt.control.auth.RateLimiter;
import dev.vt.control.auth.TokenAuthenticator;
import dev.vt.control.ca.Authorities;
import dev.vt.control.ca.RaftTls;
import dev.vt.control.ca.ServerCertificates;
import dev.vt.control.ca.ServerTls;
import dev.vt.control.cluster.DepartedException;
import dev.vt.control.cluster.Departures;
import dev.vt.control.cluster.LeaderTerm;
import dev.vt.control.cluster.ServerAddresses;
import dev.vt.control.config.ConfigWatch;
import dev.vt.control.enrollment.Enroller;
import dev.vt.control.enrollment.Renewer;
import dev.vt.control.feature.Reconciler;
import dev.vt.control.feature.ReconcilerRunner;
import dev.vt.control.feature.SealedRecords;
import dev.vt.control.feature.SystemMutations;
import dev.vt.control.hostname.TxtRecords;
import dev.vt.control.http.Dispatcher;
import dev.vt.control.http.Endpoint;
import dev.vt.control.http.HttpLimits;
import dev.vt.control.http.HttpOptions;
import dev.vt.control.http.HttpServer;
import dev.vt.control.key.KeyWrapper;
import dev.vt.control.key.MasterKeyCheck;
import dev.vt.control.key.Rewrapping;
import dev.vt.control.metric.Families;
import dev.vt.control.metric.ServerMetrics;
import dev.vt.control.plane.NodeLinks;
import dev.vt.control.plane.PlaneServer;
import dev.vt.control.registry.PullTokens;
import dev.vt.control.registry.RegistrySettings;
import dev.vt.control.release.ImageSource;
import dev.vt.control.rpc.HealthReporter;
import dev.vt.control.rpc.RpcApi;
import dev.vt.control.secret.SecretDelivery;
import dev.vt.control.server.ControlStore;
import dev.vt.control.server.DataDir;
import dev.vt.control.server.LogPlaneService;
import dev.vt.control.server.StartWait;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.raft.RaftEventLog;
import dev.vt.eventlog.raft.RaftOptions;
import dev.vt.eventlog.store.EventStore;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.helidon.webserver.http.HttpService;
import io.helidon.websocket.WsListener;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server's life: opens the store, waits until it may serve, serves, and reconciles. What it is made of is in {@link Core}, {@link
 * ServerGroup} and {@link Nouns}.
 */
public final class ControlPlane implements AutoCloseable {
    /**
     * @param dataDir for the bootstrap code and the authority's certificate
     * @param self this server in the cluster
     * @param keys wraps every key that is kept in the database
     * @param listen HTTP; port 0 takes a free one
     * @param plainHttp without TLS: loopback only, the caller has checked (A1)
     * @param grpcListen for nodes and edges
     * @param images resolves image references of releases
     * @param dns where proofs of hostnames are looked for
     * @param pullTokens for the built-in registry
     * @param registries the names of this server, and the registry options of its command line
     * @param passwordCost of hashes made from now on
     * @param reconciles false: nothing happens but what is asked for; the views stay as the last command left them
     * @param raft null: direct mode
     * @param limits calls per minute; null: as the cluster is configured
     */
    public record Options(
            Path dataDir,
            LeaderTerm.Self self,
            PostgresAddress postgres,
            KeyWrapper keys,
            InetSocketAddress listen,
            boolean plainHttp,
            InetSocketAddress grpcListen,
            ImageSource images,
            TxtRecords dns,
            PullTokens pullTokens,
            RegistrySettings registries,
            @Nullable Raft raft,
            Clock clock,
            RateLimiter.@Nullable Limits limits,
            PasswordHash.Cost passwordCost,
            boolean reconciles) {}

    /**
     * How the log is kept by several servers; null in {@link Options} is direct mode.
     *
     * @param seed the gRPC address of the server through which this one joined
     * @param tls knows this server's identity once there is one
     */
    public record Raft(RaftOptions options, Optional<URI> seed, RaftTls tls) {}

    private static final Logger log = LoggerFactory.getLogger(ControlPlane.class);

    private final Options options;
    private final Core core;
    private final ServerGroup group;
    private final Nouns nouns;
    private final CredentialChanges credentialChanges =
            new CredentialChanges(() -> projections().core());
    /** What {@link #close} closes, last started first. */
    private final Deque<AutoCloseable> running = new ArrayDeque<>();

    private volatile @Nullable Dispatcher dispatcher;
    private int httpPort;

    private ControlPlane(Options options) {
        this.options = options;
        this.core = new Core(options);
        this.group = new ServerGroup(core, () -> planes().stopServing());
        this.nouns = new Nouns(core, group, new Nouns.Running() {
            @Override
            public Dispatcher dispatcher() {
                return ControlPlane.this.dispatcher();
            }

            @Override
            public Map<String, String> readiness() {
                return ControlPlane.this.readiness();
            }
        });
    }

    /**
     * Opens the store, serves, and reconciles.
     *
     * @throws IllegalArgumentException if the nouns do not fit together; nothing is left running
     */
    public static ControlPlane start(Options options) {
        ControlPlane server = new ControlPlane(options);
        try {
            server.open();
            return server;
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private void open() {
        group.requireUndiverged();
        running.push(core.metrics);
        core.store.open(
                nouns.schemas,
                () -> group.openStore(
                        nouns.projections, nouns.schemas, new EventStore.Config(16, core.metrics, credentialChanges)));
        running.push(core.store);
        core.config.start();
        running.push(core.config);
        Departures departures = group.departures();
        departures.start();
        running.push(departures);
        departures.ofSelf().ifPresent(reason -> {
            throw new DepartedException(core.serverId, reason);
        });
        core.term.start();
        running.push(core.term);
        awaitLeadership();
        if (nouns.users.any()) {
            nouns.bootstrapCode.consume();
        } else {
            nouns.bootstrapCode.write();
        }
        boolean opens = MasterKeyCheck.passes(core.store, core.system, options.keys());
        core.metrics.set(Families.MASTER_KEY_OK, List.of(ServerMetrics.Reading.of(opens ? 1 : 0)));
        core.authorities.open(core.system);
        ServerTls tls = ServerTls.issue(
                core.authorities.get().issuer(),
                List.of(options.listen(), options.grpcListen()),
                Stream.concat(
                                ServerAddresses.parse(options.self().addresses()).stream()
                                        .flatMap(addresses -> addresses.hosts().stream()),
                                options.registries().names().stream())
                        .toList());
        running.push(core.serverNames.publish(core.serverId, tls.certificate(), core.store, core.system));
        HttpOptions http = httpOptions(tls);
        Dispatcher calls = serveHttp(http);
        followAuthorities(tls);
        serveGrpc(tls, calls, http);
        if (group.isRaft()) {
            group.comparison().start();
            running.push(group.comparison());
        }
        if (options.reconciles()) {
            reconcile();
        }
    }

    private HttpOptions httpOptions(ServerTls tls) {
        HttpOptions plain = HttpOptions.plain(options.listen())
                .withLimits(new ConfiguredLimits(core.config))
                .withObserver(core.metrics);
        return options.plainHttp() ? plain : plain.withTls(tls.https(), tls.towardsServers());
    }

    private Dispatcher serveHttp(HttpOptions http) {
        Dispatcher calls = new Dispatcher(
                http,
                new Gatekeeper(
                        new KnownCallers(new TokenAuthenticator(core.store, core.clock), credentialChanges, core.clock),
                        new Owners(core.store),
                        core.limiter,
                        core::limits,
                        core.denials,
                        nouns.sessions,
                        core.clock,
                        !options.plainHttp()),
                core.store,
                group.leadership(),
                core.clock);
        running.push(calls);
        dispatcher = calls;
        running.push(nouns.registry.start());
        HttpServer server = HttpServer.start(http, endpoints(), httpServices(), webSockets(), calls, core.ids);
        running.push(server);
        httpPort = server.port();
        return calls;
    }

    /** Certificates of this server are renewed, and follow a change of the authority. */
    private void followAuthorities(ServerTls tls) {
        ServerCertificates certificates = new ServerCertificates(core.authorities, tls, group.member(), core.clock);
        core.authorities.follow(() -> {
            DataDir.publish(
                    options.dataDir().resolve("ca.pem"), core.authorities.get().pem());
            certificates.renew();
        });
        running.push(core.authorities);
        certificates.start();
        running.push(certificates);
        if (options.raft() != null) {
            options.raft().tls().refuse(group.departures()::isGone);
        }
    }

    private void serveGrpc(ServerTls tls, Dispatcher calls, HttpOptions http) {
        List<ServerServiceDefinition> api = new ArrayList<>(
                new RpcApi(endpoints(), calls, core.ids, http.patience().write(), core.metrics).services());
        HealthReporter health =
                new HealthReporter(api, () -> readiness().values().stream().allMatch("ok"::equals));
        api.add(health.service().bindService());
        api.add(ProtoReflectionServiceV1.newInstance().bindService());
        Fleet fleet = nouns.fleet;
        planes().start(
                        options.grpcListen(),
                        tls.grpc(),
                        new Enroller(
                                core.store,
                                core.system,
                                core.clusters,
                                fleet.nodes,
                                fleet.edges,
                                core.authorities,
                                options.keys()),
                        new Renewer(
                                core.store,
                                core.clusters,
                                fleet.nodes,
                                fleet.edges,
                                core.authorities,
                                () -> core.config.get().certificates().overlap(),
                                core.metrics,
                                core.clock),
                        group.admission(),
                        api,
                        group.isRaft() ? forServers() : null);
        running.push(planes());
        running.push(calls::endStreams);
        health.start();
        running.push(health);
    }

    private PlaneServer.ForServers forServers() {
        return new PlaneServer.ForServers(
                () -> raftLog().snapshots(),
                () -> raftLog().viewDigests(),
                nouns.fleet.followers::here,
                nouns.registry.shelf(),
                List.of(nouns.fleet.exec.forServers(), new LogPlaneService(this::raftLog)));
    }

    private void reconcile() {
        List<Reconciler> all = new ArrayList<>(
                nouns.features.stream().flatMap(f -> f.reconcilers().stream()).toList());
        all.add(rewrapping());
        ReconcilerRunner reconcilers = new ReconcilerRunner(all, core.store, core.term, core.metrics);
        reconcilers.start();
        running.push(reconcilers);
    }

    /** Of every noun, and the authority, which is none. */
    private Rewrapping rewrapping() {
        List<SealedRecords> sealed = new ArrayList<>(
                nouns.features.stream().flatMap(f -> f.sealedRecords().stream()).toList());
        sealed.add(Authorities.RECORDS);
        return new Rewrapping(
                core.store,
                core.system,
                options.keys(),
                sealed,
                left -> core.metrics.set(Families.REWRAP_REMAINING, List.of(ServerMetrics.Reading.of(left))));
    }

    private void awaitLeadership() {
        StartWait wait = group.isRaft() ? StartWait.RAFT : StartWait.STANDBY;
        try {
            boolean standby = wait.until(core.term::await, () -> group.isRaft() && Authorities.exists(core.store));
            if (standby && !group.isRaft()) {
                log.warn("another server leads; this one answers reads until it does");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Map<String, String> readiness() {
        Map<String, String> checks = new TreeMap<>();
        checks.put("log", core.store.store().halted().isPresent() ? "apply has halted" : "ok");
        checks.put(
                "leader",
                group.follows() || core.term.epoch().isPresent() ? "ok" : "no server leads that this one knows of");
        if (group.comparison().isDiverged()) {
            checks.put("state", "differs from the other servers; it must be seeded again");
        }
        group.departures()
                .ofSelf()
                .ifPresent(
                        reason -> checks.put("member", reason + ": it must join again with an empty data directory"));
        return checks;
    }

    private Dispatcher dispatcher() {
        Dispatcher made = dispatcher;
        if (made == null) {
            throw new IllegalStateException("the port is not open yet");
        }
        return made;
    }

    private PlaneServer planes() {
        return nouns.fleet.planes;
    }

    /** Whether it was asked to leave and is out of the group, so that nobody waits for its vote: it may stop (V7). */
    public boolean hasLeft() {
        return group.hasLeft();
    }

    /** In Raft mode, once the store is open. */
    public RaftEventLog raftLog() {
        return group.raftLog();
    }

    /** The port that was taken for nodes and edges. */
    public int grpcPort() {
        return planes().port();
    }

    /** Which nodes have a stream here; for tests. */
    public NodeLinks nodeLinks() {
        return planes();
    }

    /** The port that was taken. */
    public int httpPort() {
        return httpPort;
    }

    /** Every operation, for enumeration. */
    public List<Endpoint> endpoints() {
        return nouns.endpoints();
    }

    public ObjectNode openApi() {
        return nouns.openApi();
    }

    /** For tests, and for what runs beside HTTP. */
    public ControlStore store() {
        return core.store;
    }

    /** For tests that play a controller. */
    public SystemMutations system() {
        return core.system;
    }

    /** For tests that do not wait a minute. */
    public DenyAudits denials() {
        return core.denials;
    }

    /** For the node plane. */
    public SecretDelivery secretDelivery() {
        return nouns.secretDelivery;
    }

    /** Every view of this server. */
    public ProjectionSet projections() {
        return nouns.projections;
    }

    /** Every event this server knows. */
    public EventSchemas eventSchemas() {
        return nouns.schemas;
    }

    /** What HTTP asks of the configuration. */
    private record ConfiguredLimits(ConfigWatch config) implements HttpLimits {
        @Override
        public int bodyBytes() {
            return Math.toIntExact(config.get().limits().body().bytes());
        }

        @Override
        public int pageItems() {
            return config.get().limits().pageItems();
        }
    }

    private Map<String, HttpService> httpServices() {
        Map<String, HttpService> out = new LinkedHashMap<>();
        nouns.features.forEach(feature -> out.putAll(feature.httpServices()));
        return out;
    }

    private Map<String, Supplier<WsListener>> webSockets() {
        Map<String, Supplier<WsListener>> out = new LinkedHashMap<>();
        nouns.features.forEach(feature -> out.putAll(feature.webSockets()));
        return out;
    }

    /** Stops taking requests, lets running ones finish, then stops everything else. */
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
