package dev.vt.edge;

import dev.vt.edge.dns.ChallengeDns;
import dev.vt.edge.handoff.ChallengeFiles;
import dev.vt.edge.handoff.ProxyOptions;
import dev.vt.edge.handoff.ProxyReport.RouteLoad;
import dev.vt.edge.observe.AccessLog;
import dev.vt.edge.observe.AdminServer;
import dev.vt.edge.observe.EdgeFamilies;
import dev.vt.edge.observe.EdgeMetrics;
import dev.vt.edge.observe.EdgeStatus;
import dev.vt.edge.plane.EdgeIdentity;
import dev.vt.edge.plane.KnownServers;
import dev.vt.edge.plane.RouteCondition;
import dev.vt.edge.plane.TableApplier;
import dev.vt.edge.plane.TableFollower;
import dev.vt.edge.probe.BackendProbes;
import dev.vt.edge.probe.OverlayWait;
import dev.vt.edge.relay.ConnectionObserver;
import dev.vt.edge.relay.Relay;
import dev.vt.edge.relay.RelaySettings;
import dev.vt.edge.supervisor.CertificateStore;
import dev.vt.edge.supervisor.HttpStatus;
import dev.vt.edge.supervisor.HttpSupervisor;
import dev.vt.edge.table.Route;
import dev.vt.edge.table.TableStore;
import dev.vt.identity.CertificateRenewal;
import dev.vt.identity.CurrentIdentity;
import dev.vt.identity.Enrollment;
import dev.vt.identity.MemberFiles;
import dev.vt.identity.TrustedAuthorities;
import dev.vt.kernel.Json;
import dev.vt.telemetry.Exposition;
import dev.vt.telemetry.MachineMetrics;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One running edge. Creates and connects its components, and drains and closes them at shutdown. */
final class Edge implements AdminServer.Sources, AutoCloseable {
    static final String VERSION = Optional.ofNullable(Edge.class.getPackage().getImplementationVersion())
            .orElse("0.1.0");
    static final String ADMIN_FILE = "admin.json";
    private static final Logger log = LoggerFactory.getLogger(Edge.class);
    private static final Duration TICK_LIMIT = Duration.ofSeconds(5);
    private static final Duration TAKEOVER_POLL = Duration.ofMillis(50);
    private static final Duration ADMIN_RELEASE_LIMIT = Duration.ofSeconds(10);
    /** A service manager starts the next process only after this one has exited, and the ports are closed until then. */
    private static final Duration MAX_DRAIN_WITHOUT_SUCCESSOR = Duration.ofSeconds(5);

    private final EdgeOptions options;
    private final EdgeIdentity identity;
    private final EdgeMetrics metrics = new EdgeMetrics();
    private final Optional<AccessLog> accessLog;
    private final Relay relay;
    private final TableApplier applier;
    private final TableFollower follower;
    private final CurrentIdentity certificate;
    private final CertificateRenewal renewal;
    private final BackendProbes probes;
    private final OverlayWait overlay;
    private final ChallengeDns dns;
    private final HttpSupervisor http;
    private volatile @Nullable AdminServer admin;
    private final Optional<PidFile> pidFile;
    private final RequestedDrain requestedDrain;
    private volatile boolean draining;

    /** Applies the saved routing table before it contacts any server, and listens as soon as a backend is reachable. */
    Edge(EdgeOptions options, EdgeIdentity identity) throws IOException {
        this.options = options;
        this.identity = identity;
        Path dataDir = options.dataDir();
        RelaySettings standard = RelaySettings.standard(options.listenAddress()).trusting(options.trustedProxies());
        this.accessLog = options.accessLog()
                ? Optional.of(new AccessLog(
                        dataDir.resolve("access.log"), identity.edgeId(), options.truncateAddresses(), metrics))
                : Optional.empty();
        ConnectionObserver observer =
                accessLog.<ConnectionObserver>map(each -> each).orElse(metrics);
        this.relay = new Relay(
                options.clientLimits() ? standard : standard.withoutClientLimits(),
                observer,
                new ChallengeFiles(options.challengeDir().map(Path::toString).orElse(null)));
        this.requestedDrain = new RequestedDrain(relay, options.unreadyTime(), options.drainTime());
        this.dns = new ChallengeDns(options.listenAddress(), ChallengeDns.PORT);
        this.http =
                new HttpSupervisor(relay, new CertificateStore(dataDir, identity.clusterId()), dns, this::proxyOptions);
        this.applier = new TableApplier(identity, relay, new TableStore(dataDir.resolve("tables")), this::tableApplied);
        this.pidFile = options.pidFile().map(PidFile::new);
        Optional<ProcessHandle> predecessor = pidFile.flatMap(PidFile::otherEdge);
        relay.hold();
        this.overlay = new OverlayWait(relay::release);
        if (predecessor.isPresent()) {
            relay.suspend();
            // The ports must be open before the predecessor closes them.
            overlay.end();
        }
        applier.restore();
        MemberFiles files = EdgeIdentity.files(dataDir);
        this.certificate = CurrentIdentity.open(files);
        TrustedAuthorities authorities = TrustedAuthorities.open(files);
        KnownServers servers = new KnownServers(dataDir, options.servers());
        this.renewal = new CertificateRenewal(
                files,
                certificate,
                authorities,
                request -> Enrollment.renew(servers.all(), authorities, request),
                Clock.systemUTC(),
                "vt nodes tokens create --kind edge; vt edge enroll --data-dir " + dataDir);
        this.follower =
                new TableFollower(identity, authorities, certificate, renewal, servers, applier, relay, http, VERSION);
        if (predecessor.isEmpty()) {
            openAdmin();
        }
        renewal.start();
        BooleanSupplier probing =
                () -> options.probes() || follower.isStale(relay.settings().staleAfter());
        http.start(probing, follower::reportNow);
        if (predecessor.isPresent()) {
            takeOver(predecessor.get());
        } else if (pidFile.isPresent()) {
            pidFile.get().claim();
        }
        follower.start();
        this.probes = new BackendProbes(() -> relay.table().withoutHttp(), probing, relay.suspects());
        log.info(
                "edge started edge={} address={} admin_port={}",
                identity.edgeId(),
                options.listenAddress(),
                admin == null ? 0 : admin.port());
    }

    private void openAdmin() throws IOException {
        AdminServer opened = new AdminServer(options.adminAddress(), this);
        admin = opened;
        Files.write(options.dataDir().resolve(ADMIN_FILE), Json.bytes(Map.of("port", opened.port())));
    }

    /**
     * Binds the ports beside a running edge once this one can serve, and then asks that edge to drain.
     *
     * @throws IOException if the HTTP proxy fails; the running edge is then unaffected
     */
    private void takeOver(ProcessHandle predecessor) throws IOException {
        // The supervisor limits the time that the proxy may take to start.
        while (http.isStartingWithEdge()) {
            LockSupport.parkNanos(TAKEOVER_POLL.toNanos());
        }
        if (http.status().state() == HttpStatus.State.DOWN) {
            throw new IOException("the HTTP proxy did not start, so process " + predecessor.pid() + " keeps serving");
        }
        if (!requestedDrain.isRequested()) {
            relay.resume();
        }
        pidFile.orElseThrow().claim();
        predecessor.destroy();
        log.info("edge took over predecessor={}", predecessor.pid());
        long deadline = System.nanoTime() + ADMIN_RELEASE_LIMIT.toNanos();
        while (admin == null) {
            try {
                openAdmin();
            } catch (IOException e) {
                if (System.nanoTime() - deadline > 0) {
                    log.error("admin port cannot be opened, serving without it address={}", options.adminAddress(), e);
                    return;
                }
                LockSupport.parkNanos(TAKEOVER_POLL.toNanos());
            }
        }
    }

    private void closeAdmin() {
        AdminServer open = admin;
        admin = null;
        if (open != null) {
            open.close();
        }
    }

    private void tableApplied(boolean active, long nanos) {
        metrics.tableApplied(active, nanos);
        applier.active().ifPresent(table -> http.setRoutes(table, relay.table().http()));
        requestedDrain.setDraining(relay.table().draining());
        if (active) {
            overlay.tableApplied(relay.table());
        }
    }

    private ProxyOptions proxyOptions(String socketName) {
        return new ProxyOptions(
                identity.edgeId(),
                identity.clusterId(),
                socketName,
                relay.settings().loops(),
                options.accessLog()
                        ? options.dataDir().resolve("http-access.log").toString()
                        : null,
                options.truncateAddresses(),
                options.clientLimits(),
                options.challengeDir().map(Path::toString).orElse(null));
    }

    @Override
    public boolean isHealthy() {
        return relay.isTicking(TICK_LIMIT);
    }

    @Override
    public List<String> reasonsNotReady() {
        List<String> reasons = new ArrayList<>();
        if (isDraining()) {
            reasons.add("draining");
        }
        if (relay.table().revision() == 0) {
            reasons.add("no table yet");
        } else if (relay.isHeld()) {
            reasons.add("waiting for the overlay: no backend responds yet");
        }
        // A proxy that fails or starts later must not take the L4 routes out of a load balancer.
        if (http.isStartingWithEdge()) {
            reasons.add("HTTP proxy is starting");
        }
        Set<Integer> failed = relay.failedPorts();
        if (!failed.isEmpty()) {
            reasons.add("ports not bound: " + new TreeSet<>(failed));
        }
        return reasons;
    }

    @Override
    public String metrics() {
        Exposition out = new Exposition(EdgeFamilies.ALL);
        out.add(EdgeFamilies.BUILD_INFO, 1, VERSION);
        out.add(EdgeFamilies.READY, reasonsNotReady().isEmpty());
        out.add(EdgeFamilies.DRAINING, isDraining());
        out.add(EdgeFamilies.SERVER_CONNECTED, !follower.connectedTo().isEmpty());
        return out.text() + metrics.render(relay) + http.metrics() + MachineMetrics.scrape(certificate.certificate());
    }

    @Override
    public EdgeStatus status() {
        Set<Integer> failed = new TreeSet<>(relay.failedPorts());
        RouteCondition.Facts facts = RouteCondition.Facts.of(relay, http.status());
        long now = System.nanoTime();
        List<EdgeStatus.RouteStatus> routes = relay.table()
                .routes()
                .sorted(Comparator.comparing(Route::id))
                .map(route -> routeStatus(route, RouteCondition.of(route, facts), now))
                .toList();
        return new EdgeStatus(
                identity.edgeId(),
                VERSION,
                follower.connectedTo(),
                isDraining(),
                relay.table().revision(),
                Math.max(follower.offeredRevision(), relay.table().revision()),
                follower.lastRejection(),
                applier.differences(),
                relay.openConnections(),
                relay.boundPorts(),
                List.copyOf(failed),
                routes,
                httpProxyStatus());
    }

    private EdgeStatus.RouteStatus routeStatus(Route route, RouteCondition condition, long now) {
        RouteLoad load = route.kind() == Route.Kind.HTTP
                ? http.report().routes().getOrDefault(route.id(), RouteLoad.IDLE)
                : new RouteLoad(route.state().open(), route.backendsOut(now));
        boolean unserved = condition == RouteCondition.BOUND && route.backends().isEmpty();
        return new EdgeStatus.RouteStatus(
                route.id(),
                route.kind().name().toLowerCase(Locale.ROOT),
                route.hostname(),
                route.pathPrefix(),
                route.port(),
                route.backends().size(),
                load.out(),
                load.open(),
                unserved ? "no_ready_backend" : condition.status());
    }

    private EdgeStatus.HttpProxy httpProxyStatus() {
        HttpStatus status = http.status();
        return new EdgeStatus.HttpProxy(
                status.state().name().toLowerCase(Locale.ROOT),
                http.pid().orElse(0),
                http.isUpToDate(),
                http.servedCertificates().orElse(0),
                status.unusableCertificates());
    }

    private boolean isDraining() {
        return draining || requestedDrain.isRequested();
    }

    /**
     * Reports not ready, waits for load balancers to notice, closes the listeners, and waits for open connections. If a
     * successor has taken over, the host stays ready, and the successor gets the admin port instead.
     *
     * @return how long open connections were allowed to continue
     */
    Duration drain() throws InterruptedException {
        boolean replaced = pidFile.flatMap(PidFile::otherEdge).isPresent();
        if (replaced) {
            closeAdmin();
        }
        draining = true;
        overlay.close();
        requestedDrain.close();
        log.info("edge is draining open={}", relay.openConnections());
        TimeUnit.MILLISECONDS.sleep(replaced ? 0 : options.unreadyTime().toMillis());
        // Stop following the server: a successor process with the same identity may take over the stream.
        follower.close();
        // It would answer without the challenges that arrive from now on.
        dns.close();
        List<InetSocketAddress> released = relay.stopListening();
        boolean successor = pidFile.isPresent() ? replaced : OtherListeners.serveAll(released);
        Duration limit = options.drainTime().orElse(relay.settings().drain());
        if (!successor && limit.compareTo(MAX_DRAIN_WITHOUT_SUCCESSOR) > 0) {
            limit = MAX_DRAIN_WITHOUT_SUCCESSOR;
        }
        int left = relay.drain(limit);
        log.info("edge drained reset={} successor={} limit_s={}", left, successor, limit.toSeconds());
        return limit;
    }

    @Override
    public void close() {
        overlay.close();
        requestedDrain.close();
        probes.close();
        follower.close();
        renewal.close();
        closeAdmin();
        relay.close();
        http.close();
        dns.close();
        accessLog.ifPresent(AccessLog::close);
    }
}
