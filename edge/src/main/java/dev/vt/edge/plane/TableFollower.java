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
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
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

    private static final int NICE = 10;

    private final EdgeIdentity identity;
    private final TrustedAuthorities authorities;
    private final CurrentIdentity certificate;
    private final MemberCredentials credentials;
    private final List<ServerAddress> servers;
    private final TableApplier applier;
    private final Relay relay;
    private final HttpSupervisor http;
    private final String version;
    private final Thread thread;
    private final RequestMeter connections = new RequestMeter(System.nanoTime());
    private volatile boolean closed;
    private volatile @Nullable Stream current;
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
            List<ServerAddress> servers,
            TableApplier applier,
            Relay relay,
            HttpSupervisor http,
            String version) {
        this.identity = identity;
        this.authorities = authorities;
        this.certificate = certificate;
        this.credentials = credentials;
        this.servers = List.copyOf(servers);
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
        Stream stream = current;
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
        Duration pause = MIN_PAUSE;
        int turn = 0;
        while (!closed) {
            ServerAddress server = servers.get(turn++ % servers.size());
            try {
                pause = switch (followOnce(server)) {
                    case NO_TABLE -> pause;
                    case SERVED -> MIN_PAUSE;
                    // A successor process has taken over the stream. Reconnecting soon would displace it.
                    case REPLACED -> MAX_PAUSE;
                };
            } catch (IOException | RuntimeException e) {
                log.warn("cannot stream tables from server server={}", server, e);
            } catch (InterruptedException e) {
                return;
            }
            if (!connectedTo.isEmpty()) {
                lostAt = System.nanoTime();
                connectedTo = "";
            }
            if (!backOff(pause)) {
                return;
            }
            pause = longer(pause);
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

    private Ending followOnce(ServerAddress server) throws IOException, InterruptedException {
        ManagedChannel channel = ServerChannels.asMember(server, authorities, certificate);
        try {
            Stream stream = new Stream(credentials);
            current = stream;
            StreamObserver<FromEdge> out = EdgePlaneGrpc.newStub(channel).follow(stream);
            out.onNext(FromEdge.newBuilder()
                    .setHello(EdgeHello.newBuilder()
                            .setEdgeId(identity.edgeId())
                            .setVersion(version)
                            .setAppliedRevision(relay.table().revision())
                            .setTakesChanges(true)
                            .setServesHttp(true))
                    .build());
            return serve(server, stream, new ServerReports(out, relay, http, credentials, connections));
        } finally {
            channel.shutdownNow();
        }
    }

    private Ending serve(ServerAddress server, Stream stream, ServerReports reports)
            throws IOException, InterruptedException {
        boolean served = false;
        while (!closed) {
            ToEdge message = stream.next(HEARTBEAT);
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
            if (message != null && message.hasCertificatesJson()) {
                http.setCertificates(
                        CertificateStore.parse(message.getCertificatesJson().newInput()));
                reports.certificatesReceived();
            } else if (message != null) {
                if (!served) {
                    served = true;
                    connectedTo = server.toString();
                    log.info("following server={}", server);
                }
                TableApplier.Outcome outcome = message.hasChangeJson()
                        ? applier.applyChange(message.getChangeJson().newInput())
                        : applier.apply(message.getTableJson().newInput());
                offeredRevision = outcome.revision();
                lastRejection = outcome.rejection().orElse("");
                reports.applied(outcome);
            } else {
                relay.retryBinds();
            }
            // A stream of frequent table changes must not suppress heartbeats.
            if (message == null || reports.sinceHeartbeat().compareTo(HEARTBEAT) >= 0) {
                reports.heartbeat();
            }
            reports.routes();
            reports.certificates();
        }
        return served ? Ending.SERVED : Ending.NO_TABLE;
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    /**
     * The receiving side of the stream. It holds one message at a time, and requests the next when that one is taken.
     */
    private static final class Stream implements ClientResponseObserver<FromEdge, ToEdge> {
        private final ReentrantLock lock = new ReentrantLock();
        private final Condition changed = lock.newCondition();
        private final MemberCredentials credentials;
        private @Nullable ClientCallStreamObserver<FromEdge> call;
        private @Nullable ToEdge waiting;
        private boolean ended;
        private boolean woken;
        private @Nullable Throwable failure;

        Stream(MemberCredentials credentials) {
            this.credentials = credentials;
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<FromEdge> request) {
            // Apply backpressure: while the server cannot send, it merges the pending changes.
            request.disableAutoRequestWithInitial(1);
            call = request;
        }

        @Override
        public void onNext(ToEdge message) {
            if (message.hasTableJson() || message.hasChangeJson() || message.hasCertificatesJson()) {
                lock.lock();
                try {
                    waiting = message;
                    changed.signalAll();
                } finally {
                    lock.unlock();
                }
                return;
            }
            if (message.hasTrustedAuthorities()) {
                credentials.trust(message.getTrustedAuthorities().getCaDerList());
            }
            Objects.requireNonNull(call).request(1);
        }

        @Override
        public void onError(Throwable reason) {
            end(reason);
        }

        @Override
        public void onCompleted() {
            end(null);
        }

        private void end(@Nullable Throwable reason) {
            lock.lock();
            try {
                ended = true;
                failure = reason;
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }

        void wake() {
            lock.lock();
            try {
                woken = true;
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }

        /** Takes the pending message. Returns null on timeout or after {@link #wake}. */
        @Nullable
        ToEdge next(Duration timeout) throws InterruptedException {
            lock.lock();
            try {
                long left = timeout.toNanos();
                while (waiting == null && !ended && !woken && left > 0) {
                    left = changed.awaitNanos(left);
                }
                ToEdge taken = waiting;
                waiting = null;
                woken = false;
                if (taken != null) {
                    Objects.requireNonNull(call).request(1);
                }
                return taken;
            } finally {
                lock.unlock();
            }
        }

        boolean hasEnded() {
            lock.lock();
            try {
                return ended;
            } finally {
                lock.unlock();
            }
        }

        @Nullable
        Throwable failure() {
            lock.lock();
            try {
                return failure;
            } finally {
                lock.unlock();
            }
        }
    }
}
