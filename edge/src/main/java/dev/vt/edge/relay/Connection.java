package dev.vt.edge.relay;

import dev.vt.edge.handoff.ClosedConnection;
import dev.vt.edge.handoff.Handoff;
import dev.vt.edge.proxy.ProxyHeader;
import dev.vt.edge.table.Backend;
import dev.vt.edge.table.HttpRoutes;
import dev.vt.edge.table.PortTable;
import dev.vt.edge.table.Route;
import dev.vt.edge.table.RoutingTable;
import dev.vt.os.ErrnoException;
import dev.vt.os.Poller;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A client connection and, once it is routed, its backend connection. Runs on its loop's thread. */
final class Connection {
    private static final Logger log = LoggerFactory.getLogger(Connection.class);
    private static final long KEEPALIVE_AFTER = 30_000_000_000L;
    /** The fatal TLS alert {@code unrecognized_name}. */
    private static final byte[] ALERT_NAME = {0x15, 3, 1, 0, 2, 2, 0x70};
    /** The fatal TLS alert {@code internal_error}, sent when no backend is available. */
    private static final byte[] ALERT_INTERNAL = {0x15, 3, 1, 0, 2, 2, 0x50};

    /** The attempt number that matches every connect attempt. */
    static final int ALL_CONNECTS = 0;

    private enum Phase {
        PREFACE,
        CONNECTING,
        RELAYING,
        AWAITING_HTTP_PROXY,
        /** The HTTP proxy has the socket; this object only holds its share of the limits. */
        HANDED_OVER,
        CLOSED
    }

    private final EventLoop loop;
    private final int port;
    private InetSocketAddress clientAddress;
    private @Nullable InetSocketAddress proxiedTo;
    private boolean limited;
    private final Side client;
    private final PortTable table;
    private final HttpRoutes httpRoutes;
    private final long revision;
    private final long started;
    private Phase phase = Phase.PREFACE;
    private int attempt;

    private final PrefaceReader preface;
    private String serverName = "";
    private long sniffed = -1;

    private @Nullable Route route;
    private @Nullable Dial dial;
    private @Nullable Backend connectedTo;
    private long connected = -1;
    private long idHigh;
    private long idLow;

    private @Nullable Flow up;
    private @Nullable Flow down;
    private int alerted;
    private long lastActivity;
    private boolean keptAlive;
    private boolean queued;
    private boolean firstToFinishWasClient;

    /**
     * @param proxied whether the peer is a trusted proxy, which sends a PROXY header first
     * @param limited whether the connection counts against its peer's limit
     */
    Connection(
            EventLoop loop,
            int fd,
            InetSocketAddress clientAddress,
            boolean proxied,
            boolean limited,
            PortTable table,
            RoutingTable all) {
        this.loop = loop;
        this.port = table.port();
        this.clientAddress = clientAddress;
        this.limited = limited;
        this.client = new Side(this, true, fd);
        this.table = table;
        this.preface = new PrefaceReader(this, loop, client, table, proxied);
        this.httpRoutes = all.http();
        this.revision = all.revision();
        this.started = loop.now();
        this.lastActivity = started;
    }

    /**
     * Starts the connection. Raw TCP routes connect immediately, because the backend may send first; TLS routes wait
     * for the ClientHello.
     */
    void start() {
        try {
            client.watch(loop, false);
            if (preface.awaitsProxyHeader()) {
                loop.awaitHello(this, ++attempt, false);
            } else {
                begin();
            }
        } catch (ErrnoException e) {
            failed(e);
        }
    }

    /** Starts routing. Any PROXY header has been consumed, so all further bytes come from the client. */
    void begin() throws ErrnoException {
        switch (table) {
            case PortTable.Tcp tcp -> routed(tcp.route(), 0);
            case PortTable.Udp ignored -> throw new IllegalStateException("a UDP port has no connections");
            case PortTable.PlainHttp ignored -> awaitHttpProxy();
            case PortTable.Tls ignored -> {
                preface.expectHello();
                loop.awaitHello(this, ++attempt, httpRoutes.hasPort(port));
            }
        }
    }

    /** Handles poller events. The loop calls it after the side has recorded them. */
    void ready(Side side, int events) {
        try {
            switch (phase) {
                case PREFACE -> {
                    if ((events & Poller.ERROR) != 0) {
                        reset(EndReason.CLIENT_RST);
                    } else {
                        preface.read();
                    }
                }
                case CONNECTING -> {
                    if (!side.isClient()) {
                        dialling().deliver(side, 0);
                    } else if ((events & Poller.ERROR) != 0) {
                        reset(EndReason.CLIENT_RST);
                    }
                }
                case RELAYING -> {
                    Flow from = side.isClient() ? up : down;
                    if ((events & Poller.ERROR) != 0 && from != null && from.hasInputEnded()) {
                        reset(failureOf(side));
                    } else {
                        // Forward the data that arrived before a reset first.
                        relay();
                    }
                }
                case AWAITING_HTTP_PROXY -> {
                    if ((events & Poller.ERROR) != 0) {
                        reset(EndReason.CLIENT_RST);
                    }
                }
                case HANDED_OVER, CLOSED -> {}
            }
        } catch (ErrnoException | RuntimeException e) {
            failed(e);
        }
    }

    /** Resumes relaying after the connection yielded to others. */
    void resume() {
        queued = false;
        try {
            if (phase == Phase.RELAYING) {
                relay();
            }
        } catch (ErrnoException | RuntimeException e) {
            failed(e);
        }
    }

    private void failed(Exception e) {
        log.error("connection failed port={} route={}", port, routeId(), e);
        reset(EndReason.INTERNAL);
    }

    private static EndReason failureOf(Side side) {
        return side.isClient() ? EndReason.CLIENT_RST : EndReason.BACKEND_RST;
    }

    boolean isAtAttempt(int number) {
        return number == ALL_CONNECTS
                ? phase == Phase.CONNECTING
                : attempt == number && (phase == Phase.PREFACE || phase == Phase.CONNECTING);
    }

    /** Called when the deadline for all connect attempts expires. */
    void connectDeadlineExpired() {
        dialling().giveUp();
    }

    /** Called when the ClientHello or one connect attempt times out. */
    void timedOut() {
        if (phase == Phase.PREFACE) {
            preface.timedOut();
        } else if (phase == Phase.CONNECTING) {
            try {
                dialling().timedOut();
            } catch (ErrnoException e) {
                failed(e);
            }
        }
    }

    /** Requests a probe of the backend, because the connect to it is slow. */
    void suspectBackend() {
        if (phase == Phase.CONNECTING && !dialling().current().sleeps()) {
            loop.suspect(dialling().current().address());
        }
    }

    // ---- greeting

    boolean isReadingPreface() {
        return phase == Phase.PREFACE;
    }

    /**
     * Adopts the client address from a trusted proxy's header.
     *
     * @return whether that client is within its connection limits
     */
    boolean isProxied(InetSocketAddress source, InetSocketAddress destination) {
        clientAddress = source;
        proxiedTo = destination;
        limited = loop.limiter().tryOpen(source.getAddress(), loop.now());
        return limited;
    }

    /** @param fresh the number of client bytes in the loop's buffer that have not been copied to {@link FirstBytes} */
    void sniffed(String name, @Nullable Route found, int fresh) throws ErrnoException {
        serverName = name;
        sniffed = loop.now() - started;
        if (found == null
                && (httpRoutes.serves(port, name)
                        || (httpRoutes.hasPort(port) && loop.challenges().hasChallenge(name)))) {
            preface.keep(fresh);
            awaitHttpProxy();
        } else if (found == null) {
            refuseName(EndReason.UNKNOWN_NAME);
        } else {
            routed(found, fresh);
        }
    }

    void refuseName(EndReason reason) {
        alert(ALERT_NAME, reason);
    }

    // ---- HTTP routes

    private void awaitHttpProxy() {
        phase = Phase.AWAITING_HTTP_PROXY;
        loop.http().offer(this);
    }

    boolean awaitsHttpProxy() {
        return phase == Phase.AWAITING_HTTP_PROXY;
    }

    /** @return the descriptor to send with the message */
    int writeHandoff(long token, ByteBuffer out) {
        new Handoff.Open(token, clientAddress, port, serverName).write(out);
        out.put(preface.kept().view());
        return client.fd();
    }

    void handedOver() {
        phase = Phase.HANDED_OVER;
        preface.kept().clear();
        client.release(loop);
    }

    void closedByProxy(ClosedConnection closed) {
        close(EndReason.HTTP_CLOSED, false, closed.received(), closed.sent());
    }

    // ---- connecting

    private void routed(Route found, int fresh) throws ErrnoException {
        if (found.state().hasEnded()) {
            reset(EndReason.ROUTE_DELETED);
            return;
        }
        if (!found.state()
                .tryOpen(Math.min(
                        found.maxConnections(), loop.settings().limits().route()))) {
            reset(EndReason.LIMIT_ROUTE);
            return;
        }
        route = found;
        phase = Phase.CONNECTING;
        idHigh = loop.ids().nextHigh(loop.wallMillis());
        idLow = loop.ids().nextLow();
        Dial first = new Dial(this, loop, found, preface.kept());
        dial = first;
        first.next(fresh);
    }

    private Dial dialling() {
        return Objects.requireNonNull(dial, "connecting without a route");
    }

    /** Returns the number of the current wait. Deadlines of earlier waits are ignored. */
    int attempt() {
        return attempt;
    }

    void attempted() {
        attempt++;
    }

    byte[] proxyHeader(Route on) throws ErrnoException {
        InetSocketAddress to = proxiedTo;
        return new ProxyHeader(
                        clientAddress,
                        to != null ? to : loop.sockets().localAddress(client.fd()),
                        on.tlvs(),
                        on.hostname(),
                        loop.ids().bytes(idHigh, idLow),
                        on.id())
                .encode();
    }

    /**
     * Starts relaying after a backend has accepted the first write.
     *
     * @param begun when the first connect attempt started
     * @param fromClient the number of client bytes that were written or are pending
     * @param left the number of pending bytes, in the loop's buffer starting at {@code at}
     */
    void established(Side side, long begun, int fromClient, int at, int left) throws ErrnoException {
        long now = System.nanoTime();
        connected = now - begun;
        loop.observer().connected(connected);
        Backend chosen = dialling().current();
        chosen.state().connected();
        chosen.opened();
        connectedTo = chosen;
        phase = Phase.RELAYING;
        lastActivity = now;
        Flow toBackend = new Flow(client, side);
        Flow toClient = new Flow(side, client);
        up = toBackend;
        down = toClient;
        toBackend.count(fromClient);
        if (!side.isWatched()) {
            side.watch(loop, false);
        }
        if (left > 0) {
            toBackend.hold(loop, loop.scratch(), at, left);
        }
        relay();
    }

    void noBackend(EndReason reason) {
        if (table instanceof PortTable.Tls) {
            alert(ALERT_INTERNAL, reason);
        } else {
            reset(reason);
        }
    }

    // ---- relaying

    private void relay() throws ErrnoException {
        Flow toBackend = up;
        Flow toClient = down;
        Side second = backend();
        if (toBackend == null || toClient == null || second == null) {
            throw new IllegalStateException("relaying without a backend");
        }
        move(toBackend, client, second, toClient);
        if (phase == Phase.RELAYING) {
            move(toClient, second, client, toBackend);
        }
    }

    private void move(Flow flow, Side from, Side to, Flow opposite) throws ErrnoException {
        if (!flow.canMove()) {
            return;
        }
        lastActivity = loop.now();
        switch (flow.move(loop)) {
            case WAITS -> {}
            case MORE -> {
                if (!queued) {
                    queued = true;
                    loop.later(this);
                }
            }
            case DONE -> {
                if (opposite.isDone()) {
                    end(firstToFinishWasClient ? EndReason.CLIENT_FIN : EndReason.BACKEND_FIN);
                } else {
                    // Propagate the half-close; the other direction stays open.
                    firstToFinishWasClient = from.isClient();
                    loop.sockets().finish(to.fd());
                }
            }
            case SENDER_FAILED -> reset(failureOf(from));
            case RECEIVER_FAILED -> reset(failureOf(to));
        }
    }

    // ---- end

    /**
     * Closes the connection if it is idle, and enables backend keepalive if it is long-lived. Called about once a
     * second.
     */
    void sweep(long now) {
        Side second = backend();
        Flow toBackend = up;
        Flow toClient = down;
        if (phase != Phase.RELAYING || second == null || toBackend == null || toClient == null) {
            return;
        }
        long idle = now - lastActivity;
        boolean half = toBackend.hasInputEnded() || toClient.hasInputEnded();
        boolean overHalf =
                half && idle > loop.settings().times().halfClosedIdle().toNanos();
        boolean overTls = table instanceof PortTable.Tls
                && idle > loop.settings().times().tlsIdle().toNanos();
        if (overHalf || overTls) {
            reset(EndReason.IDLE);
        } else if (!keptAlive && now - started > KEEPALIVE_AFTER) {
            // The first probe is due only after a minute, so deferring this saves most connections the system calls.
            keptAlive = true;
            try {
                KeepAlive.of(loop.sockets(), second.fd());
            } catch (ErrnoException e) {
                reset(EndReason.BACKEND_RST);
            }
        }
    }

    private void alert(byte[] alert, EndReason reason) {
        loop.scratch().bytes().put(0, alert);
        int written = loop.sockets().write(client.fd(), loop.scratch(), 0, alert.length, 0);
        if (written < 0) {
            reset(EndReason.CLIENT_RST);
            return;
        }
        alerted = written;
        end(reason);
    }

    private void end(EndReason reason) {
        close(reason, false);
    }

    /** Resets both sockets if the route was deleted and terminates its connections. */
    void resetIfRouteEnded() {
        Route on = route;
        if (on != null && on.state().hasEnded()) {
            reset(EndReason.ROUTE_DELETED);
        }
    }

    void reset(EndReason reason) {
        close(reason, true);
    }

    private void close(EndReason reason, boolean abruptly) {
        long received = up == null ? preface.received() : up.bytes();
        close(reason, abruptly, received, alerted + (down == null ? 0 : down.bytes()));
    }

    private void close(EndReason reason, boolean abruptly, long received, long sent) {
        if (phase == Phase.CLOSED) {
            return;
        }
        if (phase != Phase.HANDED_OVER) {
            client.close(loop, abruptly);
        }
        phase = Phase.CLOSED;
        Flow toBackend = up;
        Flow toClient = down;
        if (toBackend != null && toClient != null) {
            toBackend.close(loop);
            toClient.close(loop);
        }
        Side second = backend();
        if (second != null) {
            second.close(loop, abruptly);
        }
        Backend served = connectedTo;
        if (served != null) {
            served.state().closed();
        }
        Route on = route;
        if (on != null) {
            on.state().closed();
        }
        loop.removed(limited ? clientAddress.getAddress() : null);
        loop.observer()
                .ended(new ConnectionRecord(
                        idHigh,
                        idLow,
                        port,
                        routeId(),
                        serverName,
                        clientAddress,
                        served == null ? "" : served.instanceId(),
                        dial == null ? 0 : dial.retries(),
                        sniffed,
                        connected,
                        System.nanoTime() - started,
                        received,
                        sent,
                        revision,
                        reason));
    }

    private @Nullable Side backend() {
        Dial dialled = dial;
        return dialled == null ? null : dialled.side();
    }

    private String routeId() {
        Route on = route;
        return on == null ? "" : on.id();
    }
}
