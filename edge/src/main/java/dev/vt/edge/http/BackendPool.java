package dev.vt.edge.http;

import dev.vt.edge.table.Backend;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The idle backend connections of one loop. A connection is reused only for a backend chosen from the current table, so
 * connections to a removed instance are never used again, and expire.
 */
final class BackendPool {
    /** Below the keep-alive timeout of Node.js, Apache and Uvicorn (5 s), counting the second until the next sweep. */
    private static final long MAX_IDLE = Duration.ofMillis(3500).toNanos();
    /** For a request that cannot be sent twice; below the keep-alive timeout of Gunicorn (2 s), the shortest in common use. */
    private static final long MAX_IDLE_WITHOUT_RETRY = Duration.ofMillis(750).toNanos();

    private static final int MAX_PER_BACKEND = 512;

    private final EventLoop executor;
    /** The most recently used connection is last. */
    private final Map<Key, ArrayDeque<BackendConnection>> idle = new HashMap<>();

    /** The pool key. It includes the instance id, because a new instance can reuse the address of an old one. */
    private record Key(String instanceId, InetSocketAddress address, boolean http2) {
        Key(Backend backend, boolean http2) {
            this(backend.instanceId(), backend.address(), http2);
        }
    }

    BackendPool(EventLoop executor) {
        this.executor = executor;
    }

    /** @param retryable whether the request can be sent again if the backend closes the connection at this moment */
    @Nullable
    BackendConnection take(Backend backend, boolean http2, boolean retryable, long now) {
        ArrayDeque<BackendConnection> connections = idle.get(new Key(backend, http2));
        long maxIdle = retryable ? MAX_IDLE : MAX_IDLE_WITHOUT_RETRY;
        while (connections != null && !connections.isEmpty()) {
            BackendConnection connection = connections.removeLast();
            if (connection.isUsable() && now - connection.idleSince() <= maxIdle) {
                return connection;
            }
            connection.close();
        }
        return null;
    }

    BackendConnection create(Backend backend, boolean http2) {
        return new BackendConnection(this, executor, backend, http2);
    }

    void put(BackendConnection connection) {
        ArrayDeque<BackendConnection> connections =
                idle.computeIfAbsent(new Key(connection.backend(), connection.isHttp2()), key -> new ArrayDeque<>());
        connections.add(connection);
        if (connections.size() > MAX_PER_BACKEND) {
            connections.removeFirst().close();
        }
    }

    void sweep(long now) {
        for (ArrayDeque<BackendConnection> connections : idle.values()) {
            while (!connections.isEmpty() && now - connections.getFirst().idleSince() > MAX_IDLE) {
                connections.removeFirst().close();
            }
        }
        idle.values().removeIf(ArrayDeque::isEmpty);
    }
}
