package dev.vt.edge.supervisor;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.api.edge.EdgeTable;
import dev.vt.api.edge.EdgeTableChange;
import dev.vt.edge.dns.ChallengeDns;
import dev.vt.edge.handoff.ProxyOptions;
import dev.vt.edge.handoff.ProxyReport;
import dev.vt.edge.handoff.ProxyUpdate;
import dev.vt.edge.observe.EdgeFamilies;
import dev.vt.edge.relay.Relay;
import dev.vt.edge.supervisor.HttpStatus.State;
import dev.vt.edge.table.HttpRoutes;
import dev.vt.edge.table.TableCompiler;
import dev.vt.telemetry.Exposition;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the HTTP proxy process in the desired state. One platform thread communicates with the process. The thread that
 * applies tables only sets the desired state, and any thread may read the status.
 */
public final class HttpSupervisor implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HttpSupervisor.class);
    private static final Duration HEARTBEAT = Duration.ofSeconds(1);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration MIN_BACKOFF = Duration.ofMillis(100);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(10);
    /** A process that ran this long resets the backoff. */
    private static final Duration STABLE = Duration.ofSeconds(60);

    private final Relay relay;
    private final CertificateStore store;
    private final ChallengeDns dns;
    private final Function<String, ProxyOptions> options;
    private final Semaphore changed = new Semaphore(0);
    private final AtomicInteger restarts = new AtomicInteger();
    private final Thread thread;
    private BooleanSupplier probing = () -> false;
    private Runnable statusChanged = () -> {};

    private volatile Desired desired = new Desired(new EdgeTable("", 0, List.of()), HttpRoutes.NONE);
    private volatile @Nullable EdgeCertificates certificates;
    private volatile HttpStatus status = HttpStatus.notRunning(State.STOPPED);
    private volatile ProxyReport report = ProxyReport.EMPTY;
    private volatile @Nullable ProxyProcess process;
    private volatile boolean startingWithEdge;
    private volatile boolean closed;

    private record Desired(EdgeTable table, HttpRoutes routes) {}

    /** @param options returns the proxy's options for a socket name */
    public HttpSupervisor(
            Relay relay, CertificateStore store, ChallengeDns dns, Function<String, ProxyOptions> options) {
        this.relay = relay;
        this.store = store;
        this.dns = dns;
        this.options = options;
        this.certificates = store.load().orElse(null);
        this.thread = Thread.ofPlatform().name("edge-http-supervisor").daemon().unstarted(this::supervise);
    }

    /**
     * The proxy inherits the scheduling priority of the calling thread.
     *
     * @param probing whether backends should be probed now
     * @param statusChanged called by the supervisor's thread
     */
    public void start(BooleanSupplier probing, Runnable statusChanged) {
        this.probing = probing;
        this.statusChanged = statusChanged;
        startingWithEdge = !desired.routes().isEmpty();
        Optional.ofNullable(certificates).ifPresent(saved -> dns.serve(saved.zones()));
        thread.start();
    }

    /** @param routes compiled from the table */
    public void setRoutes(EdgeTable table, HttpRoutes routes) {
        Desired before = desired;
        if (!routes.equals(before.routes())
                || (!routes.isEmpty()
                        && !Objects.equals(table.settings(), before.table().settings()))) {
            desired = new Desired(table, routes);
            changed.release();
        }
    }

    /** Stores and serves the certificates, unless newer ones are known. */
    public void setCertificates(EdgeCertificates next) {
        EdgeCertificates before = certificates;
        if (before != null && (next.revision() < before.revision() || next.equals(before))) {
            return;
        }
        try {
            store.save(next);
        } catch (IOException e) {
            log.error("certificates could not be saved, serving them anyway revision={}", next.revision(), e);
        }
        // First, because the revision can be acknowledged as soon as it is set.
        dns.serve(next.zones());
        certificates = next;
        changed.release();
    }

    /**
     * Returns the revision of the served certificates and challenges. Without HTTP routes, certificates count as served
     * immediately.
     */
    public OptionalLong servedCertificates() {
        boolean unused = desired.routes().isEmpty();
        EdgeCertificates served = unused ? certificates : status.certificates();
        if (served == null || (!served.challenges().isEmpty() && (unused || !relay.servesPlainPort()))) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(served.revision());
    }

    public HttpStatus status() {
        HttpStatus now = status;
        boolean due = now.state() == State.STOPPED && !desired.routes().isEmpty();
        return due ? HttpStatus.notRunning(State.STARTING) : now;
    }

    /** Whether the saved table has HTTP routes and the first proxy has neither started nor failed yet. */
    public boolean isStartingWithEdge() {
        return startingWithEdge;
    }

    /** Whether the proxy serves the newest routes and backends; true also if there are none. */
    public boolean isUpToDate() {
        return status.routes().equals(desired.routes());
    }

    /** Returns what keeps challenges from being served, by code. */
    public Map<String, String> conditions() {
        return dns.conditions();
    }

    /** The proxy's last report, at most about a second old. */
    public ProxyReport report() {
        return report;
    }

    public OptionalLong pid() {
        ProxyProcess running = process;
        return running == null ? OptionalLong.empty() : OptionalLong.of(running.pid());
    }

    /** Returns the metrics in the Prometheus text format. */
    public String metrics() {
        Exposition out = new Exposition(EdgeFamilies.ALL);
        out.add(EdgeFamilies.PROXY_UP, status.state() == State.RUNNING);
        out.add(EdgeFamilies.PROXY_RESTARTS, restarts.get());
        return out.text() + report.metrics();
    }

    private void supervise() {
        Duration backoff = MIN_BACKOFF;
        try {
            while (!closed) {
                if (desired.routes().isEmpty()) {
                    publish(HttpStatus.notRunning(State.STOPPED));
                    changed.acquire();
                    continue;
                }
                long started = System.nanoTime();
                if (!runOnce()) {
                    backoff = System.nanoTime() - started > STABLE.toNanos() ? MIN_BACKOFF : backoff;
                    TimeUnit.MILLISECONDS.sleep(backoff.toMillis());
                    backoff = Duration.ofMillis(Math.min(2 * backoff.toMillis(), MAX_BACKOFF.toMillis()));
                }
            }
        } catch (InterruptedException e) {
            log.debug("supervisor of the HTTP proxy was interrupted", e);
        }
    }

    /** @return false if the process failed */
    private boolean runOnce() throws InterruptedException {
        ProxyOptions started = options.apply("vt-edge-http-" + UUID.randomUUID());
        try (ProxyProcess running = relay.startProcess(() -> new ProxyProcess(started))) {
            process = running;
            serve(running, started);
            log.info("HTTP proxy is stopping pid={}", running.pid());
            return true;
        } catch (IOException | RuntimeException e) {
            if (!closed) {
                log.error("HTTP proxy failed, restarting it reason={}", e.toString());
                restarts.incrementAndGet();
                publish(HttpStatus.notRunning(State.DOWN));
            }
            return closed;
        } finally {
            process = null;
            report = ProxyReport.EMPTY;
        }
    }

    /** Returns once there is neither an HTTP route nor a connection, or the edge stops. */
    private void serve(ProxyProcess running, ProxyOptions started) throws IOException, InterruptedException {
        Desired sent = null;
        EdgeTable sentTable = new EdgeTable(started.clusterId(), 0, List.of());
        EdgeCertificates sentCertificates = null;
        while (!closed) {
            Desired next = desired;
            EdgeCertificates nextCertificates = certificates;
            EdgeTableChange change = null;
            if (sent == null || !next.routes().equals(sent.routes()) || !sameSettings(next.table(), sentTable)) {
                EdgeTable table = httpOnly(next.table());
                change = EdgeTableChange.between(sentTable, table);
                sentTable = table;
            }
            boolean unused = next.routes().isEmpty();
            ProxyUpdate update = new ProxyUpdate(
                    change,
                    Objects.equals(nextCertificates, sentCertificates) ? null : nextCertificates,
                    unused || relay.isClosedForDrain(),
                    probing.getAsBoolean());
            report = running.exchange(update, sent == null ? START_TIMEOUT : REPORT_TIMEOUT);
            if (sent == null) {
                relay.connectHttpProxy(started.socketName());
                log.info("HTTP proxy started pid={}", running.pid());
            }
            sent = next;
            sentCertificates = nextCertificates;
            publish(new HttpStatus(State.RUNNING, next.routes(), nextCertificates, report.unusableCertificates()));
            if (unused && report.connections() == 0) {
                publish(HttpStatus.notRunning(State.STOPPED));
                return;
            }
            if (changed.tryAcquire(HEARTBEAT.toMillis(), TimeUnit.MILLISECONDS)) {
                changed.drainPermits();
            }
        }
    }

    private static boolean sameSettings(EdgeTable a, EdgeTable b) {
        return Objects.equals(a.settings(), b.settings()) && Objects.equals(a.region(), b.region());
    }

    private static EdgeTable httpOnly(EdgeTable table) {
        List<EdgeTable.Route> routes = table.routes().stream()
                .filter(route -> route.kind().equals(TableCompiler.HTTP))
                .toList();
        return new EdgeTable(
                table.clusterId(),
                table.revision(),
                table.settings(),
                table.withdrawn(),
                table.draining(),
                routes,
                table.region());
    }

    private void publish(HttpStatus next) {
        startingWithEdge = false;
        if (!next.equals(status)) {
            status = next;
            statusChanged.run();
        }
    }

    @Override
    public void close() {
        closed = true;
        changed.release();
        try {
            if (thread.isAlive() && !thread.join(Duration.ofSeconds(5))) {
                ProxyProcess stuck = process;
                if (stuck != null) {
                    stuck.kill();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
