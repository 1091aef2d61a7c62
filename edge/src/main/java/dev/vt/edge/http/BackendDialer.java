package dev.vt.edge.http;

import dev.vt.api.node.SleepStatus;
import dev.vt.edge.relay.RelaySettings;
import dev.vt.edge.table.Backend;
import dev.vt.edge.table.Route;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ConnectTimeoutException;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds a connection for one exchange: from the pool, or by trying the route's backends in turn. Runs on its loop. */
final class BackendDialer {
    private static final Logger log = LoggerFactory.getLogger(BackendDialer.class);

    private final ProxyLoop loop;
    private final Exchange exchange;
    private final boolean http2;
    private Route route;
    private final List<Backend> failed = new ArrayList<>(0);
    private @Nullable BackendConnection connecting;
    private long begun;
    private long deadline;
    private int connects;

    BackendDialer(ProxyLoop loop, Exchange exchange, Route route) {
        this.loop = loop;
        this.exchange = exchange;
        this.route = route;
        this.http2 = route.options().http2();
    }

    /**
     * @param preferred the backend to try first; null lets the route's balancing choose
     * @param retryable whether the request can be sent again
     */
    void dial(@Nullable Backend preferred, boolean retryable, long now) {
        List<Backend> candidates = preferred == null ? route.candidates(now, 1) : List.of(preferred);
        if (candidates.isEmpty()) {
            exchange.fail(ProxyError.NO_BACKEND);
            return;
        }
        BackendConnection pooled = loop.pool().take(candidates.getFirst(), http2, retryable, now);
        if (pooled != null) {
            exchange.connected(pooled);
        } else {
            startDeadline(now);
            connect(candidates.getFirst(), now);
        }
    }

    /** Opens a new connection after a backend closed one without responding. Prefers another backend. */
    void redial(Backend closed) {
        long now = System.nanoTime();
        startDeadline(now);
        failed.add(closed);
        next(now, true);
    }

    private void startDeadline(long now) {
        connects = 0;
        begun = now;
        deadline = now + loop.state().settings().times().connectAll().toNanos();
    }

    private void connect(Backend backend, long now) {
        connects++;
        if (backend.sleeps()) {
            deadline = Math.max(deadline, begun + SleepStatus.WAKE_TIMEOUT.toNanos());
        }
        long timeout = Math.min(loop.state().settings().times().connect().toNanos(), deadline - now);
        BackendConnection connection;
        try {
            connection = loop.pool().create(backend, http2);
        } catch (ChannelException e) {
            log.debug("cannot create a socket for a backend connection", e);
            exchange.fail(ProxyError.CONNECT_FAILED);
            return;
        }
        connecting = connection;
        ChannelFuture result = connection.connect(Duration.ofNanos(timeout).plusMillis(1));
        Future<?> slow = loop.executor()
                .schedule(
                        () -> suspect(backend),
                        (backend.region().isRemote() ? Backend.SLOW_REMOTE_CONNECT : Backend.SLOW_CONNECT).toNanos(),
                        TimeUnit.NANOSECONDS);
        result.addListener(done -> {
            slow.cancel(false);
            if (connecting != null) {
                connecting = null;
                finished(connection, done.cause());
            }
        });
    }

    private void suspect(Backend backend) {
        if (!backend.sleeps()) {
            loop.suspect(backend.address());
        }
    }

    private void finished(BackendConnection connection, @Nullable Throwable failure) {
        Backend backend = connection.backend();
        if (failure == null) {
            backend.state().connected();
            exchange.connected(connection);
            return;
        }
        connection.close();
        long now = System.nanoTime();
        RelaySettings settings = loop.state().settings();
        route.connectFailed(backend, now, settings.ejection());
        if (backend.sleeps() && failure instanceof ConnectTimeoutException && now - deadline < 0) {
            // It is probably still waking, so only the deadline limits the attempts.
            connects--;
        } else {
            loop.requests().connectFailed();
        }
        failed.add(backend);
        if (connects >= settings.connectAttempts() || now - deadline >= 0) {
            exchange.fail(ProxyError.CONNECT_FAILED);
        } else {
            // A busy backend with a short accept queue drops connects, and may take the next one.
            next(now, failure instanceof ConnectTimeoutException);
        }
    }

    /**
     * Chooses from the newest table, because a deploy may have replaced the backends since the request arrived.
     *
     * @param mayRepeat whether a backend that has failed is tried again if there is no other
     */
    private void next(long now, boolean mayRepeat) {
        Route newest = loop.state().table().http().match(route.port(), route.hostname(), route.pathPrefix());
        if (newest != null && newest.id().equals(route.id())) {
            route = newest;
        }
        List<Backend> ordered = new ArrayList<>(route.candidates(now, failed.size() + 1));
        route.tiers().forEach(ordered::addAll);
        Backend chosen = ordered.stream()
                .filter(backend -> !failed.contains(backend))
                .findFirst()
                .orElse(mayRepeat && !ordered.isEmpty() ? ordered.getFirst() : null);
        if (chosen == null) {
            exchange.fail(ProxyError.CONNECT_FAILED);
        } else {
            connect(chosen, now);
        }
    }

    /** Returns the number of failed attempts. */
    int retries() {
        return failed.size();
    }

    void cancel() {
        BackendConnection abandoned = connecting;
        connecting = null;
        if (abandoned != null) {
            abandoned.close();
        }
    }
}
