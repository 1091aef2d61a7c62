package dev.vt.runtime.channel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import org.jspecify.annotations.Nullable;

/**
 * The host's end of one stream. All state is guarded by the lock of {@link Link}; one thread may send while another
 * receives. At most one slice is buffered for sending, and at most the credit for receiving.
 */
final class HostStream {
    private static final int CREDIT_STEP = FrameCodec.CREDIT / 4;

    final int id;
    private final Link link;
    private final Condition changed;
    private final Queue<byte[]> received = new ArrayDeque<>();
    /** Whether sent data is wiped after it is written. */
    boolean sensitive;

    private boolean accepted;
    private JsonNode acceptance = Json.object();
    private int sendCredit = FrameCodec.CREDIT;
    private int receiveCredit = FrameCodec.CREDIT;
    private int consumed;
    private byte @Nullable [] waiting;
    private boolean endWanted;
    private boolean endSent;
    private boolean endReceived;
    private @Nullable ChannelException failure;

    HostStream(Link link, int id, Condition changed) {
        this.link = link;
        this.id = id;
        this.changed = changed;
    }

    // ---- called by the stream's user; these take the lock

    /**
     * Returns the ACCEPT document, even if the stream has failed since, so that {@link #receive} can return the data
     * that arrived first.
     *
     * @throws ChannelException if the guest refuses or does not answer in time
     */
    JsonNode awaitAccepted(long timeoutNanos) throws InterruptedException {
        link.lock.lock();
        try {
            long left = timeoutNanos;
            while (!accepted && failure == null) {
                if (left <= 0) {
                    reset("timeout");
                    throw new ChannelException(
                            ChannelException.Kind.STREAM_RESET, "timeout", "the guest did not answer in time");
                }
                left = changed.awaitNanos(left);
            }
            if (failure != null && !accepted) {
                throw failure;
            }
            return acceptance;
        } finally {
            link.lock.unlock();
        }
    }

    /**
     * Queues at most {@link FrameCodec#SLICE} bytes. Blocks while an earlier slice is waiting for its turn or for
     * credit.
     */
    void send(byte[] slice) throws InterruptedException {
        link.lock.lock();
        try {
            while (waiting != null && failure == null && !endWanted) {
                changed.await();
            }
            if (failure != null) {
                throw failure;
            }
            if (!endWanted) {
                waiting = slice;
                link.wakeWriter();
            }
        } finally {
            link.lock.unlock();
        }
    }

    /** Closes the sending direction after any queued data. */
    void end() {
        link.lock.lock();
        try {
            endWanted = true;
            changed.signalAll();
            link.wakeWriter();
        } finally {
            link.lock.unlock();
        }
    }

    /**
     * Returns the next DATA payload, or empty at the end of the stream. The caller returns the credit with
     * {@link #grant}.
     */
    Optional<byte[]> receive() throws InterruptedException {
        link.lock.lock();
        try {
            while (received.isEmpty() && !endReceived && failure == null) {
                changed.await();
            }
            byte[] next = received.poll();
            if (next != null) {
                return Optional.of(next);
            }
            if (failure != null && !endReceived) {
                throw failure;
            }
            return Optional.empty();
        } finally {
            link.lock.unlock();
        }
    }

    /** Grants the guest credit for this many more bytes. */
    void grant(int bytes) {
        grant(bytes, false);
    }

    /** @param immediately whether to send the credit now instead of batching small amounts */
    void grant(int bytes, boolean immediately) {
        link.lock.lock();
        try {
            consumed += bytes;
            if (failure == null
                    && !endReceived
                    && (immediately || consumed >= CREDIT_STEP || receiveCredit < CREDIT_STEP)) {
                receiveCredit += consumed;
                link.control(new Frame(Frame.CREDIT, id, new byte[] {
                    (byte) (consumed >> 24), (byte) (consumed >> 16), (byte) (consumed >> 8), (byte) consumed
                }));
                consumed = 0;
            }
        } finally {
            link.lock.unlock();
        }
    }

    /** Aborts both directions, unless they have already ended. */
    void reset(String code) {
        link.lock.lock();
        try {
            if (failure == null && !(endSent && endReceived)) {
                link.resetStream(this, code);
                fail(new ChannelException(
                        ChannelException.Kind.STREAM_RESET, code, "the stream was closed by the host"));
            }
        } finally {
            link.lock.unlock();
        }
    }

    // ---- called by the channel's threads with the lock held

    void onAccept(JsonNode document) {
        accepted = true;
        acceptance = document;
        changed.signalAll();
    }

    /** Queues received data. Returns false if the guest violated flow control. */
    boolean onData(byte[] payload) {
        if (!accepted || endReceived || payload.length == 0 || payload.length > receiveCredit) {
            return false;
        }
        receiveCredit -= payload.length;
        received.add(payload);
        changed.signalAll();
        return true;
    }

    void onCredit(int more) {
        sendCredit = (int) Math.min(FrameCodec.CREDIT, (long) sendCredit + Integer.toUnsignedLong(more));
    }

    void onFin() {
        endReceived = true;
        changed.signalAll();
    }

    void fail(ChannelException cause) {
        if (failure == null) {
            failure = cause;
            wipe(waiting);
            waiting = null;
            changed.signalAll();
        }
    }

    boolean isOver() {
        return failure != null || (endSent && endReceived);
    }

    /** Returns the frame to send in this stream's turn, or null if nothing can be sent now. */
    @Nullable
    Frame nextFrame() {
        if (!accepted || failure != null || endSent) {
            return null;
        }
        byte[] slice = waiting;
        if (slice != null) {
            if (slice.length > sendCredit) {
                return null;
            }
            sendCredit -= slice.length;
            waiting = null;
            changed.signalAll();
            return new Frame(Frame.DATA, id, slice);
        }
        if (endWanted) {
            endSent = true;
            return new Frame(Frame.FIN, id, new byte[0]);
        }
        return null;
    }

    void wipe(byte @Nullable [] bytes) {
        if (sensitive && bytes != null) {
            Arrays.fill(bytes, (byte) 0);
        }
    }
}
