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
 * Answers other servers: a platform thread per connection, for a virtual one would change threads once more for each call. An
 * append is answered by the thread that has brought it to disk; the one that reads does not wait for it.
 */
final class PeerListener implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(PeerListener.class);
    private static final int MAX_CONNECTIONS = 256;
    private static final Duration GREETING_WITHIN = Duration.ofSeconds(5);
    /** A leader is never silent for so long; other connections are made anew when they are needed. */
    private static final Duration SILENT_AT_MOST = Duration.ofMinutes(1);

    /** What this server says when it is asked. */
    @FunctionalInterface
    interface Answers {
        /** @throws IOException if the request is damaged, or refused */
        CompletableFuture<? extends MessageLite> to(PeerCall call, ByteString request) throws IOException;
    }

    /** Hears of servers that have gone: with the last append they sent on a connection that ended. Called on that one's thread. */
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

    /** Binds the address; nothing is answered before {@link #start}. */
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
                    log.warn("no connection was accepted", e);
                }
            }
        }
    }

    private void serve(Socket accepted) {
        ByteString append = ByteString.EMPTY;
        try {
            accepted.setSoTimeout((int) GREETING_WITHIN.toMillis());
            sockets.admit(accepted);
            PeerConnection connection = new PeerConnection(accepted);
            connection.expectGreeting();
            accepted.setSoTimeout((int) SILENT_AT_MOST.toMillis());
            while (!closed) {
                PeerConnection.Frame frame = connection.read();
                PeerCall call = PeerCall.of(frame.kind());
                if (call == PeerCall.APPEND) {
                    append = frame.message();
                }
                answer(connection, call, frame);
            }
        } catch (SocketTimeoutException e) {
            log.debug("a peer is silent", e);
            append = ByteString.EMPTY;
        } catch (EOFException e) {
            log.debug("a peer has closed its connection", e);
        } catch (IOException e) {
            // Whoever could not connect says why; here it may be anybody who tried the port.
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
                // Whoever reads from it will see that, too.
                log.debug("an answer could not be written call={}", call, e);
            }
        });
    }

    private void forget(Socket accepted) {
        open.remove(accepted);
        try {
            accepted.close();
        } catch (IOException e) {
            log.debug("a connection did not close", e);
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        socket.close();
        open.forEach(this::forget);
    }
}
