package dev.vt.edge.relay;

import dev.vt.edge.handoff.ClosedConnection;
import dev.vt.edge.handoff.Handoff;
import dev.vt.os.Errno;
import dev.vt.os.ErrnoException;
import dev.vt.os.MessageSockets;
import dev.vt.os.NativeBuffer;
import dev.vt.os.Poller;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the sockets of HTTP clients to the proxy process, and counts them as open until it reports them closed. While the proxy
 * starts or is busy they wait here. Used by one loop, and never blocks it.
 */
final class HttpHandoff {
    private static final Logger log = LoggerFactory.getLogger(HttpHandoff.class);
    private static final long MAX_WAIT = Duration.ofSeconds(60).toNanos();
    /** The limit per loop, so that clients of a failed proxy cannot use up the edge's connection limit. */
    private static final int MAX_WAITING = 4096;

    private static final int MAX_READS = 16;

    private final EventLoop loop;
    private final MessageSockets sockets = new MessageSockets();
    private final NativeBuffer message = new NativeBuffer(Handoff.MAX_BYTES);
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private final ArrayDeque<Handoff.Reset> resets = new ArrayDeque<>();
    private final Map<Long, Connection> handedOver = new HashMap<>();
    private long nextToken;
    private int fd = -1;
    private int slot;
    private boolean blocked;

    private record Waiting(Connection connection, long since) {}

    HttpHandoff(EventLoop loop) {
        this.loop = loop;
    }

    /** Connects to a proxy process that has just started. */
    void connect(String socketName) throws ErrnoException {
        disconnect();
        int connected = sockets.connect(socketName);
        try {
            slot = loop.watch(this, connected, Poller.READ);
        } catch (ErrnoException e) {
            sockets.close(connected);
            throw e;
        }
        fd = connected;
        flush();
    }

    void offer(Connection connection) {
        if (waiting.size() >= MAX_WAITING) {
            connection.reset(EndReason.HTTP_PROXY_DOWN);
            return;
        }
        waiting.add(new Waiting(connection, loop.now()));
        flush();
    }

    /** Called by the loop with the events of the socket to the proxy. */
    void ready(int events) {
        if ((events & Poller.WRITE) != 0) {
            setBlocked(false);
            flush();
        }
        for (int i = 0; i < MAX_READS && fd >= 0; i++) {
            int count = sockets.receive(fd, message);
            if (count == -Errno.EAGAIN) {
                return;
            }
            if (count <= 0) {
                disconnect();
                return;
            }
            ByteBuffer in = message.bytes().clear().limit(count);
            while (in.hasRemaining()) {
                ClosedConnection closed = ClosedConnection.read(in);
                Connection connection = handedOver.remove(closed.token());
                if (connection != null) {
                    connection.closedByProxy(closed);
                }
            }
        }
    }

    /** Resets the connections that have waited too long. */
    void expire(long now) {
        while (!waiting.isEmpty() && now - waiting.element().since() > MAX_WAIT) {
            waiting.remove().connection().reset(EndReason.HTTP_PROXY_DOWN);
        }
    }

    /** Resets the connections that the proxy holds. */
    void resetAll(EndReason reason) {
        handedOver.keySet().forEach(token -> resets.add(new Handoff.Reset(token)));
        endHandedOver(reason);
        flush();
    }

    /** Closes the socket to the proxy, which then resets this loop's connections. */
    void disconnect() {
        if (fd >= 0) {
            loop.forget(slot, fd);
            sockets.close(fd);
            fd = -1;
            blocked = false;
            resets.clear();
            endHandedOver(EndReason.HTTP_PROXY_DOWN);
        }
    }

    private void endHandedOver(EndReason reason) {
        List<Connection> ended = List.copyOf(handedOver.values());
        handedOver.clear();
        ended.forEach(connection -> connection.reset(reason));
    }

    private void flush() {
        while (fd >= 0 && !blocked && !resets.isEmpty()) {
            resets.element().write(message.bytes().clear());
            if (send(MessageSockets.NO_DESCRIPTOR) != -Errno.EAGAIN) {
                resets.poll();
            }
        }
        while (fd >= 0 && !blocked && !waiting.isEmpty()) {
            Connection connection = waiting.element().connection();
            if (!connection.awaitsHttpProxy() || handOver(connection)) {
                waiting.remove();
            }
        }
    }

    /** @return false if the connection must wait longer */
    private boolean handOver(Connection connection) {
        long token = nextToken++;
        int result = send(connection.writeHandoff(token, message.bytes().clear()));
        if (result >= 0) {
            handedOver.put(token, connection);
            connection.handedOver();
        } else if (blocked || fd < 0) {
            return false;
        } else {
            log.debug("socket could not be passed to the HTTP proxy errno={}", -result);
            connection.reset(EndReason.HTTP_PROXY_DOWN);
        }
        return true;
    }

    private int send(int descriptor) {
        int result = sockets.send(fd, message, message.bytes().position(), descriptor);
        if (result == -Errno.EAGAIN) {
            setBlocked(true);
        } else if (result == -Errno.EPIPE || result == -Errno.ECONNRESET) {
            disconnect();
        }
        return result;
    }

    private void setBlocked(boolean full) {
        blocked = full;
        try {
            loop.rewatch(fd, full ? Poller.READ | Poller.WRITE : Poller.READ, slot);
        } catch (ErrnoException e) {
            log.error("socket of the HTTP proxy cannot be watched", e);
            disconnect();
        }
    }
}
