package dev.vt.eventlog.raft.peer;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves calls from other servers. Each connection has a platform thread, because a virtual thread would add a thread
 * switch to each call. The response to an append is written by the thread that synced it; the reading thread does not
 * wait.
 */
final class PeerListener implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(PeerListener.class);
    private static final int MAX_CONNECTIONS = 256;
    private static final Duration GREETING_TIMEOUT = Duration.ofSeconds(5);
    /** The idle timeout. A leader is never idle this long, and other clients reconnect when necessary. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    /** Handles the calls that this server receives. */
    @FunctionalInterface
    interface Answers {
        /** @throws IOException if the request is malformed or refused */
        CompletableFuture<? extends MessageLite> to(PeerCall call, ByteString request) throws IOException;
    }

    /** Receives the last append request of a connection that has closed. Called on that connection's thread. */
    @FunctionalInterface
    interface Ends {
        void after(ByteString append);
    }

    private final PeerSockets sockets;
    private final Ends ends;
    private final Answers answers;
    private final ServerSocket socket;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final Semaphore room = new Semaphore(MAX_CONNECTIONS);
    private volatile boolean closed;

    /** Binds the address. Connections are not accepted before {@link #start}. */
    PeerListener(PeerSockets sockets, InetSocketAddress address, Answers answers, Ends ends) throws IOException {
        this.sockets = sockets;
        this.answers = answers;
        this.ends = ends;
        this.socket = sockets.listen(address);
    }

    InetSocketAddress address() {
        return (InetSocketAddress) socket.getLocalSocketAddress();
    }

    void start() {
        Thread.ofPlatform().name("raft-accept").daemon().start(this::accept);
    }

    private void accept() {
        while (!closed) {
            try {
                Socket accepted = socket.accept();
                open.add(accepted);
                if (closed || !room.tryAcquire()) {
                    log.warn("a connection was refused peer={}", accepted.getRemoteSocketAddress());
                    forget(accepted);
                } else {
                    Thread.ofPlatform().name("raft-peer").daemon().start(() -> serve(accepted));
                }
            } catch (IOException e) {
                if (!closed) {
                    log.warn("cannot accept a connection", e);
                }
            }
        }
    }

    private void serve(Socket accepted) {
        ByteString append = ByteString.EMPTY;
        try {
            accepted.setSoTimeout((int) GREETING_TIMEOUT.toMillis());
            sockets.admit(accepted);
            PeerConnection connection = new PeerConnection(accepted);
            connection.expectGreeting();
            accepted.setSoTimeout((int) IDLE_TIMEOUT.toMillis());
            while (!closed) {
                PeerConnection.Frame frame = connection.read();
                PeerCall call = PeerCall.of(frame.kind());
                if (call == PeerCall.APPEND) {
                    append = frame.message();
                }
                answer(connection, call, frame);
            }
        } catch (SocketTimeoutException e) {
            log.debug("a peer connection timed out", e);
            append = ByteString.EMPTY;
        } catch (EOFException e) {
            log.debug("a peer has closed its connection", e);
        } catch (IOException e) {
            // Debug level only: a real peer logs its own failure, and anyone can connect to the port.
            log.debug("a connection ended peer={}", accepted.getRemoteSocketAddress(), e);
        } finally {
            forget(accepted);
            room.release();
        }
        if (!closed && !append.isEmpty()) {
            ends.after(append);
        }
    }

    private void answer(PeerConnection connection, PeerCall call, PeerConnection.Frame frame) {
        CompletableFuture<? extends MessageLite> answer;
        try {
            answer = answers.to(call, frame.message());
        } catch (IOException | RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        answer.whenComplete((message, failure) -> {
            try {
                if (failure == null) {
                    connection.answer(message);
                } else {
                    log.debug("a call failed call={}", call, failure);
                    connection.refuse(failure.toString());
                }
            } catch (IOException e) {
                // The reading thread will also see the failure.
                log.debug("cannot write a response call={}", call, e);
            }
        });
    }

    private void forget(Socket accepted) {
        open.remove(accepted);
        try {
            accepted.close();
        } catch (IOException e) {
            log.debug("cannot close a connection", e);
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        socket.close();
        open.forEach(this::forget);
    }
}
