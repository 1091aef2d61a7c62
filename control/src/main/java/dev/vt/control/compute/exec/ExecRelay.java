package dev.vt.control.compute.exec;

import com.google.protobuf.ByteString;
import dev.vt.api.proto.ExecToNode;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Relays one session between a client's socket and an agent's stream, with back-pressure in both directions. Frames
 * from the node wait in a queue of {@link #WINDOW}, and another is requested only when one is taken for the client.
 * Writes to the node block while the stream is not ready. So at most {@code WINDOW × 64 KiB} is buffered in each
 * direction.
 */
final class ExecRelay implements AutoCloseable {
    static final int WINDOW = 4;

    private static final byte[] GONE = {};

    private final String nodeId;
    private final BlockingQueue<byte[]> fromNode = new LinkedBlockingQueue<>(WINDOW + 1);
    private @Nullable ServerCallStreamObserver<ExecToNode> out;
    private boolean closed;
    private boolean completed;
    /** Excludes control frames. */
    private long bytesIn;

    private long bytesOut;

    ExecRelay(String nodeId) {
        this.nodeId = nodeId;
    }

    String nodeId() {
        return nodeId;
    }

    /** Called by the stream's thread. Returns false if a stream is already attached or the relay is closed. */
    synchronized boolean attach(ServerCallStreamObserver<ExecToNode> stream) {
        if (out != null || closed) {
            return false;
        }
        out = stream;
        stream.request(WINDOW);
        notifyAll();
        return true;
    }

    /** Signals that the stream is ready for more frames. */
    synchronized void wake() {
        notifyAll();
    }

    synchronized boolean awaitAttached(Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (out == null && !closed) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return out != null;
    }

    void fromNode(byte[] frame) {
        if (frame.length == 0 || !fromNode.offer(frame)) {
            nodeGone();
        }
    }

    synchronized void nodeGone() {
        closed = true;
        notifyAll();
        if (!fromNode.offer(GONE)) {
            // The queue is full; the reader sees `closed` after it takes the last frame.
            return;
        }
    }

    /** Returns the next frame, null on timeout, or an empty array when the node has disconnected. */
    byte @Nullable [] next(Duration limit) throws InterruptedException {
        byte[] frame = fromNode.poll(limit.toMillis(), TimeUnit.MILLISECONDS);
        synchronized (this) {
            if (frame == null) {
                return closed ? GONE : null;
            }
            if (frame.length > 0 && out != null && !closed) {
                out.request(1);
            }
            bytesOut += payload(frame);
        }
        return frame;
    }

    /** Blocks until the stream accepts the frame. Returns false if the node has disconnected. */
    synchronized boolean toNode(byte[] frame) throws InterruptedException {
        while (true) {
            ServerCallStreamObserver<ExecToNode> stream = out;
            if (closed || stream == null || stream.isCancelled()) {
                return false;
            }
            if (stream.isReady()) {
                bytesIn += payload(frame);
                stream.onNext(ExecToNode.newBuilder()
                        .setFrame(ByteString.copyFrom(frame))
                        .build());
                return true;
            }
            wait(1000);
        }
    }

    private static int payload(byte[] frame) {
        return frame.length == 0 || frame[0] == ExecFrame.CONTROL || frame[0] == ExecFrame.EXIT ? 0 : frame.length - 1;
    }

    /** Returns an end with this relay's byte counts. */
    synchronized ExecEnd counted(@Nullable Integer exitCode, String reason) {
        return new ExecEnd(exitCode, reason, bytesIn, bytesOut);
    }

    /**
     * Completes the server's half of the agent's call, even if the agent has completed its own. Otherwise the call
     * would leak.
     */
    @Override
    public synchronized void close() {
        closed = true;
        if (out != null && !completed) {
            completed = true;
            out.onCompleted();
        }
        notifyAll();
    }
}
