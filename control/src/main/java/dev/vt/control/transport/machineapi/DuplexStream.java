package dev.vt.control.transport.machineapi;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A bidirectional gRPC call in blocking style. Its body runs on its own virtual thread, which the transport's callbacks
 * only wake. One message is requested at a time, so a body that does not read applies backpressure to the client.
 * Thread-safe.
 *
 * @param <I> the client's message type
 * @param <O> the server's message type
 */
final class DuplexStream<I, O> {
    private static final Logger log = LoggerFactory.getLogger(DuplexStream.class);

    private final ServerCallStreamObserver<O> out;
    private final Deque<I> received = new ArrayDeque<>(2);
    private boolean halfClosed;
    private boolean ended;

    private DuplexStream(ServerCallStreamObserver<O> out) {
        this.out = out;
    }

    /**
     * Starts the body. The call ends when the body returns or throws.
     *
     * @param responses the observer that was passed to the service method
     */
    static <I, O> StreamObserver<I> open(String name, StreamObserver<O> responses, Consumer<DuplexStream<I, O>> body) {
        DuplexStream<I, O> stream = new DuplexStream<>((ServerCallStreamObserver<O>) responses);
        stream.out.disableAutoRequest();
        stream.out.setOnReadyHandler(stream::wake);
        stream.out.setOnCancelHandler(stream::cancelled);
        stream.out.request(1);
        Thread.ofVirtual().name(name).start(() -> stream.run(name, body));
        return stream.new Inbound();
    }

    private void run(String name, Consumer<DuplexStream<I, O>> body) {
        try {
            body.accept(this);
            finish();
        } catch (RuntimeException e) {
            if (isEnded()) {
                log.debug("stream ended name={}", name, e);
            } else {
                log.error("stream failed name={}", name, e);
                fail(Status.INTERNAL.withDescription("internal"));
            }
        }
    }

    /**
     * Returns the next message, or null if none arrived within {@code limit} or the stream is closed (see
     * {@link #isOpen}).
     */
    @Nullable
    synchronized I receive(Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (received.isEmpty() && !halfClosed && !ended) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                return null;
            }
            java.util.concurrent.TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        I message = received.pollFirst();
        if (message != null && !ended) {
            out.request(1);
        }
        return message;
    }

    /** Whether the client may still send. */
    synchronized boolean isOpen() {
        return !ended && (!halfClosed || !received.isEmpty());
    }

    private synchronized boolean isEnded() {
        return ended;
    }

    /** Whether the transport can accept a message now. */
    synchronized boolean isReady() {
        return !ended && out.isReady();
    }

    /** Waits until the transport can accept a message. Returns false after {@code limit}, or if the call has ended. */
    synchronized boolean awaitReady(Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!ended && !out.isReady()) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            java.util.concurrent.TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return !ended;
    }

    /** Sends one message; the caller must have awaited readiness. Returns false if the call has ended. */
    synchronized boolean send(O message) {
        if (ended) {
            return false;
        }
        out.onNext(message);
        return true;
    }

    /** Ends the call successfully. */
    synchronized void finish() {
        if (!ended) {
            ended = true;
            out.onCompleted();
            notifyAll();
        }
    }

    synchronized void fail(Status status) {
        if (!ended) {
            ended = true;
            out.onError(status.asRuntimeException());
            notifyAll();
        }
    }

    private synchronized void wake() {
        notifyAll();
    }

    private synchronized void cancelled() {
        ended = true;
        notifyAll();
    }

    /** The callbacks, which run on the transport's thread. */
    private final class Inbound implements StreamObserver<I> {
        @Override
        public void onNext(I message) {
            synchronized (DuplexStream.this) {
                received.addLast(message);
                DuplexStream.this.notifyAll();
            }
        }

        @Override
        public void onError(Throwable error) {
            cancelled();
        }

        @Override
        public void onCompleted() {
            synchronized (DuplexStream.this) {
                halfClosed = true;
                DuplexStream.this.notifyAll();
            }
        }
    }
}
