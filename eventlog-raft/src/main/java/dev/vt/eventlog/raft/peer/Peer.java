package dev.vt.eventlog.raft.peer;

import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A client for another server. Connections are pooled, and each serves one call at a time. Thread-safe. */
final class Peer implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(Peer.class);
    /** Short, so that an unreachable host is retried often and found soon after it returns. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    private final PeerSockets sockets;
    private final String host;
    private final int port;
    private final Duration responseTimeout;
    private final ConcurrentLinkedDeque<PeerConnection> idle = new ConcurrentLinkedDeque<>();
    private final Set<PeerConnection> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** @param address {@code host:port} */
    Peer(PeerSockets sockets, String address, Duration responseTimeout) {
        int colon = address.lastIndexOf(':');
        this.sockets = sockets;
        this.host = address.substring(0, colon);
        this.port = Integer.parseInt(address.substring(colon + 1));
        this.responseTimeout = responseTimeout;
    }

    String address() {
        return host + ":" + port;
    }

    /**
     * Opens a dedicated connection, which the caller must close.
     *
     * @param plain an unconnected socket; closing it aborts the attempt
     */
    PeerConnection connect(Socket plain) throws IOException {
        Socket socket = sockets.connect(plain, host, port, CONNECT_TIMEOUT, responseTimeout);
        PeerConnection connection;
        try {
            connection = new PeerConnection(socket);
            connection.greet();
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        return connection;
    }

    /**
     * @throws PeerRefusalException if the peer responded with an error
     * @throws IOException if there was no response; the outcome is then unknown
     */
    ByteString call(PeerCall call, MessageLite request) throws IOException {
        PeerConnection kept = idle.pollFirst();
        if (kept != null) {
            try {
                return callOn(kept, call, request);
            } catch (PeerRefusalException | SocketTimeoutException e) {
                throw e;
            } catch (IOException e) {
                // The peer closed the idle connection or restarted. All calls are safe to repeat.
                log.debug("a pooled connection is broken peer={}", address(), e);
            }
        }
        PeerConnection fresh = connect(new Socket());
        open.add(fresh);
        if (closed) {
            drop(fresh);
            throw new IOException("closed");
        }
        return callOn(fresh, call, request);
    }

    private ByteString callOn(PeerConnection connection, PeerCall call, MessageLite request) throws IOException {
        try {
            ByteString answer = connection.call(call, request);
            idle.addFirst(connection);
            return answer;
        } catch (PeerRefusalException e) {
            idle.addFirst(connection);
            throw e;
        } catch (IOException e) {
            drop(connection);
            throw e;
        }
    }

    private void drop(PeerConnection connection) {
        open.remove(connection);
        try {
            connection.close();
        } catch (IOException e) {
            log.debug("cannot close a connection peer={}", address(), e);
        }
    }

    /** Whether the host refuses connections. Unlike a timeout, that proves that the process has exited. */
    boolean isRefusing() {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), (int) CONNECT_TIMEOUT.toMillis());
            return false;
        } catch (ConnectException e) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Aborts the calls in flight. */
    @Override
    public void close() {
        closed = true;
        open.forEach(this::drop);
    }
}
