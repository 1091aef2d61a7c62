package dev.vt.edge.http;

import io.netty.channel.IoEventLoop;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One event loop with its client connections, exchanges and backend pool. Used by that loop's thread. */
final class ProxyLoop {
    private static final long SWEEP_PERIOD = 900_000_000;

    private final IoEventLoop executor;
    private final Supplier<ProxyState> state;
    private final RequestLog requests;
    private final Queue<InetSocketAddress> suspects;
    private final BackendPool pool;
    private final Map<Long, ClientConnection> connections = new HashMap<>();
    private final Set<Exchange> exchanges = new HashSet<>();
    private final SplittableRandom random = new SplittableRandom(new SecureRandom().nextLong());
    private int compressions;
    private long sweptAt = System.nanoTime();

    ProxyLoop(
            IoEventLoop executor, Supplier<ProxyState> state, RequestLog requests, Queue<InetSocketAddress> suspects) {
        this.executor = executor;
        this.state = state;
        this.requests = requests;
        this.suspects = suspects;
        this.pool = new BackendPool(executor);
    }

    /**
     * Enforces all timeouts, so that a request needs no timer of its own. Runs with each update, at least once a second.
     *
     * @return the number of open client connections
     */
    int sweep() {
        long now = System.nanoTime();
        if (now - sweptAt > SWEEP_PERIOD) {
            sweptAt = now;
            List.copyOf(exchanges).forEach(exchange -> exchange.sweep(now));
            List.copyOf(connections.values()).forEach(connection -> connection.sweep(now));
            pool.sweep(now);
        }
        return connections.size();
    }

    /** Returns 32 hexadecimal digits. Request ids are not secret. */
    String nextRequestId() {
        HexFormat hex = HexFormat.of();
        return hex.toHexDigits(random.nextLong()) + hex.toHexDigits(random.nextLong());
    }

    /** Requests a probe of a backend that is slow to accept connections. */
    void suspect(InetSocketAddress backend) {
        suspects.offer(backend);
    }

    /** Returns null if too many responses are being compressed. Otherwise the caller must call {@link #endCompression}. */
    @Nullable
    Compression startCompression(HttpHeaders response) {
        if (compressions == Limits.MAX_COMPRESSIONS) {
            return null;
        }
        compressions++;
        return new Compression(response);
    }

    void endCompression(Compression compression) {
        compressions--;
        compression.close();
    }

    IoEventLoop executor() {
        return executor;
    }

    ProxyState state() {
        return state.get();
    }

    RequestLog requests() {
        return requests;
    }

    BackendPool pool() {
        return pool;
    }

    /** Returns the client connections, keyed by the edge's token. */
    Map<Long, ClientConnection> connections() {
        return connections;
    }

    Set<Exchange> exchanges() {
        return exchanges;
    }
}
