package dev.vt.control.transport.machineapi;

import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sending half of a long-lived stream, on its own thread ({@link #run}). It sends queued messages in order, and the
 * latest snapshot between them. A snapshot is built only when the transport can accept it, so a slow client gets the
 * latest one and never a backlog. Any thread may call {@link #offer} and {@link #snapshotDue}.
 *
 * @param <O> the message type
 */
final class StreamSender<O> {
    private static final Logger log = LoggerFactory.getLogger(StreamSender.class);
    private static final int MAX_MESSAGES = 256;
    /** Changes within this interval are combined into one snapshot. */
    private static final Duration COALESCE = Duration.ofMillis(50);

    private static final Duration RETRY = Duration.ofSeconds(1);
    /** A snapshot is also built at this interval, which bounds the delay caused by a missed wake-up. */
    private static final Duration RESYNC = Duration.ofSeconds(30);
    /** A client that reads nothing for this long is disconnected. */
    private static final Duration STALL_LIMIT = Duration.ofSeconds(60);

    private final String name;
    private final DuplexStream<?, O> stream;
    private final Supplier<Optional<O>> snapshots;
    private final Deque<O> messages = new ArrayDeque<>();
    private long snapshotAt;
    private boolean stopped;

    /**
     * @param name the stream's name in log messages
     * @param snapshots builds a snapshot; returns empty if nothing has changed
     */
    StreamSender(String name, DuplexStream<?, O> stream, Supplier<Optional<O>> snapshots) {
        this.name = name;
        this.stream = stream;
        this.snapshots = snapshots;
        this.snapshotAt = System.nanoTime();
    }

    /** Queues a message. If the client does not keep up, closes the stream and returns false. */
    synchronized boolean offer(O message) {
        if (stopped) {
            return false;
        }
        if (messages.size() >= MAX_MESSAGES) {
            log.warn("stream is too slow, closing it name={} queued={}", name, messages.size());
            stream.fail(Status.RESOURCE_EXHAUSTED.withDescription("too many messages are queued"));
            stop();
            return false;
        }
        messages.addLast(message);
        notifyAll();
        return true;
    }

    /** Schedules a snapshot after the coalescing delay. */
    void snapshotDue() {
        snapshotDue(COALESCE);
    }

    /** Schedules a snapshot immediately, for example because a paused VM waits for it. */
    void snapshotNow() {
        snapshotDue(Duration.ZERO);
    }

    private synchronized void snapshotDue(Duration within) {
        long due = System.nanoTime() + within.toNanos();
        if (due - snapshotAt < 0) {
            snapshotAt = due;
            notifyAll();
        }
    }

    synchronized void stop() {
        stopped = true;
        notifyAll();
    }

    /** Sends until the stream ends. */
    void run() {
        try {
            while (awaitWork()) {
                if (!stream.awaitReady(STALL_LIMIT)) {
                    stream.fail(Status.DEADLINE_EXCEEDED.withDescription("the client is not reading the stream"));
                    return;
                }
                O message = nextMessage();
                if (message != null) {
                    stream.send(message);
                } else {
                    sendSnapshot();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for a message or a due snapshot. Returns false once the stream has ended. */
    private synchronized boolean awaitWork() throws InterruptedException {
        while (!stopped && stream.isOpen()) {
            long left = snapshotAt - System.nanoTime();
            if (!messages.isEmpty() || left <= 0) {
                return true;
            }
            // The end of the stream does not notify this monitor.
            TimeUnit.NANOSECONDS.timedWait(
                    this, Math.min(left, Duration.ofSeconds(1).toNanos()));
        }
        return false;
    }

    private synchronized @Nullable O nextMessage() {
        return messages.pollFirst();
    }

    private void sendSnapshot() {
        synchronized (this) {
            // Reset before building, so that a concurrent change schedules another snapshot.
            snapshotAt = System.nanoTime() + RESYNC.toNanos();
        }
        try {
            snapshots.get().ifPresent(stream::send);
        } catch (RuntimeException e) {
            if (!stream.isOpen()) {
                // A server that is stopping closes its streams, and then its database.
                log.debug("snapshot abandoned name={}", name, e);
                return;
            }
            log.error("cannot build a snapshot, retrying name={}", name, e);
            synchronized (this) {
                snapshotAt = System.nanoTime() + RETRY.toNanos();
            }
        }
    }
}
