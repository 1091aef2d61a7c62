package dev.vt.edge.plane;

import dev.vt.api.proto.EdgeHello;
import dev.vt.api.proto.EdgePlaneGrpc;
import dev.vt.api.proto.FromEdge;
import dev.vt.api.proto.ToEdge;
import dev.vt.edge.relay.Relay;
import dev.vt.edge.supervisor.CertificateStore;
import dev.vt.edge.supervisor.HttpSupervisor;
import dev.vt.edge.table.RequestMeter;
import dev.vt.identity.CurrentIdentity;
import dev.vt.identity.MemberCredentials;
import dev.vt.identity.ServerAddress;
import dev.vt.identity.ServerChannels;
import dev.vt.identity.TrustedAuthorities;
import dev.vt.os.ThisProcess;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams routing tables from one server at a time and applies them. One platform thread connects, applies and reports;
 * gRPC threads only pass messages to it.
 */
public final class TableFollower implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TableFollower.class);
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);
    private static final Duration MIN_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
    /** The time to connect if there is another server to try. The backoff is added, so that a slow connection succeeds eventually. */
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(2);
    /** A stream that lasted this long starts a new round of attempts. */
    private static final Duration STABLE = Duration.ofSeconds(2);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
    private static final int NICE = 10;

    private final EdgeIdentity identity;
    private final TrustedAuthorities authorities;
    private final CurrentIdentity certificate;
    private final MemberCredentials credentials;
    private final KnownServers servers;
    private final TableApplier applier;
    private final Relay relay;
    private final HttpSupervisor http;
    private final String version;
    private final Thread thread;
    private final RequestMeter connections = new RequestMeter(System.nanoTime());
    private final ServerSilence silence = new ServerSilence();
    private volatile boolean closed;
    private volatile @Nullable TableStream current;
    private volatile String connectedTo = "";
    private volatile String lastRejection = "";
    private volatile long offeredRevision;
    private volatile long lostAt = System.nanoTime();

    /**
     * @param authorities the cluster CAs, one of which must have signed the server's certificate
     * @param certificate the client certificate of this edge
     * @param credentials reports the certificate's state to servers and receives their CA updates
     */
    public TableFollower(
            EdgeIdentity identity,
            TrustedAuthorities authorities,
            CurrentIdentity certificate,
            MemberCredentials credentials,
            KnownServers servers,
            TableApplier applier,
            Relay relay,
            HttpSupervisor http,
            String version) {
        this.identity = identity;
        this.authorities = authorities;
        this.certificate = certificate;
        this.credentials = credentials;
        this.servers = servers;
        this.applier = applier;
        this.relay = relay;
        this.http = http;
        this.version = version;
        this.thread = Thread.ofPlatform().name("edge-follow").daemon().unstarted(this::follow);
    }

    public void start() {
        thread.start();
    }

    /** Reports to the server now instead of with the next heartbeat. May be called by any thread. */
    public void reportNow() {
        TableStream stream = current;
        if (stream != null) {
            stream.wake();
        }
    }

    /** Returns the connected server; empty between streams. */
    public String connectedTo() {
        return connectedTo;
    }

    /** Returns whether the edge has been disconnected for so long that its table may be outdated. */
    public boolean isStale(Duration after) {
        return connectedTo.isEmpty() && System.nanoTime() - lostAt > after.toNanos();
    }

    /** Returns why the newest table was rejected; empty if it was applied. */
    public String lastRejection() {
        return lastRejection;
    }

    /** Returns the revision of the newest table that a server has sent, whether or not it is active. */
    public long offeredRevision() {
        return offeredRevision;
    }

    private void follow() {
        // Lower this thread's priority: applying a large table would otherwise delay connections on the same core.
        ThisProcess.lowerThreadPriority(NICE);
        ServerAddress server = servers.all().getFirst();
        Duration pause = MIN_PAUSE;
        int tried = 0;
        while (!closed) {
            long began = System.nanoTime();
            Ending ending = Ending.NO_TABLE;
            try {
                ending = followOnce(server, CONNECT_LIMIT.plus(pause));
            } catch (IOException | RuntimeException e) {
                log.warn("cannot stream tables from server server={}", server, e);
            } catch (InterruptedException e) {
                return;
            }
            if (!connectedTo.isEmpty()) {
                lostAt = System.nanoTime();
                connectedTo = "";
            }
            pause = switch (ending) {
                case NO_TABLE -> pause;
                case SERVED -> MIN_PAUSE;
                // A successor process has taken over the stream. Reconnecting soon would displace it.
                case REPLACED -> MAX_PAUSE;
            };
            // The other servers are tried immediately; the backoff follows each round.
            boolean stable = ending == Ending.SERVED && System.nanoTime() - began > STABLE.toNanos();
            tried = stable ? 1 : tried + 1;
            if (ending == Ending.REPLACED || tried >= servers.all().size()) {
                if (!backOff(pause)) {
                    return;
                }
                pause = longer(pause);
                tried = 0;
            }
            server = servers.after(server);
        }
    }

    /** Increases the backoff by half, so that the edge reconnects within a third of the outage's duration. */
    private static Duration longer(Duration pause) {
        Duration next = pause.multipliedBy(3).dividedBy(2);
        return next.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : next;
    }

    /**
     * Retries failed port binds, then sleeps with 20% jitter.
     *
     * @return false if this follower was closed
     */
    private boolean backOff(Duration pause) {
        relay.retryBinds();
        long millis = pause.toMillis() * ThreadLocalRandom.current().nextInt(80, 121) / 100;
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
            return !closed;
        } catch (InterruptedException e) {
            return false;
        }
    }

    /** The way a stream ended. */
    private enum Ending {
        NO_TABLE,
        SERVED,
        REPLACED
    }

    private Ending followOnce(ServerAddress server, Duration connectLimit) throws IOException, InterruptedException {
        ManagedChannel channel = ServerChannels.asMember(server, authorities, certificate);
        try {
            TableStream stream = new TableStream(credentials);
            current = stream;
            StreamObserver<FromEdge> out = EdgePlaneGrpc.newStub(channel).follow(stream);
            out.onNext(FromEdge.newBuilder()
                    .setHello(EdgeHello.newBuilder()
                            .setEdgeId(identity.edgeId())
                            .setVersion(version)
                            .setAppliedRevision(relay.table().revision())
                            .setTakesChanges(true)
                            .setServesHttp(true)
                            .setTakesHttpOptions(true)
                            .setServesSharedPorts(true)
                            .setTakesPings(true)
                            .setTakesServers(true))
                    .build());
            return serve(
                    server,
                    stream,
                    new ServerReports(out, relay, http, credentials, connections),
                    () -> channel.getState(false) != ConnectivityState.READY && silence.exceeds(connectLimit));
        } finally {
            channel.shutdownNow();
        }
    }

    private Ending serve(
            ServerAddress server, TableStream stream, ServerReports reports, BooleanSupplier connectTimedOut)
            throws IOException, InterruptedException {
        silence.observe(true, System.nanoTime());
        while (!closed) {
            ToEdge message = stream.next(ServerSilence.TICK);
            if (stream.hasEnded()) {
                Throwable failure = stream.failure();
                log.warn(
                        "table stream ended server={} reason={}",
                        server,
                        failure == null ? "closed by the server" : failure.getMessage());
                if (failure != null && Status.fromThrowable(failure).getCode() == Status.Code.ABORTED) {
                    return Ending.REPLACED;
                }
                break;
            }
            silence.observe(stream.takeHeard() || message != null, System.nanoTime());
            if (message != null) {
                accept(server, message, reports);
            } else if (isLost(stream, connectTimedOut)) {
                log.warn("server does not respond, trying the next one server={}", server);
                break;
            }
            if (stream.takeWoken() || reports.sinceHeartbeat().compareTo(HEARTBEAT) >= 0) {
                relay.retryBinds();
                reports.heartbeat();
            }
            reports.routes();
            reports.certificates();
        }
        return connectedTo.isEmpty() ? Ending.NO_TABLE : Ending.SERVED;
    }

    /**
     * Only gRPC's keepalive ends a stream to the only known server, to one that sends no pings, or during the first table,
     * which can delay pings by its size.
     */
    private boolean isLost(TableStream stream, BooleanSupplier connectTimedOut) {
        if (servers.all().size() == 1) {
            return false;
        }
        return connectedTo.isEmpty()
                ? connectTimedOut.getAsBoolean()
                : stream.isPinged() && silence.giveUp(!relay.table().region().isEmpty());
    }

    private void accept(ServerAddress server, ToEdge message, ServerReports reports) throws IOException {
        if (message.hasServers()) {
            servers.learn(server, message.getServers());
        } else if (message.hasCertificatesJson()) {
            http.setCertificates(
                    CertificateStore.parse(message.getCertificatesJson().newInput()));
            reports.certificatesReceived();
        } else {
            if (connectedTo.isEmpty()) {
                connectedTo = server.toString();
                log.info("following server={}", server);
            }
            TableApplier.Outcome outcome = message.hasChangeJson()
                    ? applier.applyChange(message.getChangeJson().newInput())
                    : applier.apply(message.getTableJson().newInput());
            offeredRevision = outcome.revision();
            lastRejection = outcome.rejection().orElse("");
            reports.applied(outcome);
        }
    }

    /** Waits for a table that is being applied, so that nothing is written to the data directory afterwards. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            if (thread.isAlive() && !thread.join(CLOSE_TIMEOUT)) {
                log.warn("still applying a table {} s after the stream was closed", CLOSE_TIMEOUT.toSeconds());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
