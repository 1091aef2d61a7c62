package dev.vt.edge.relay;

import dev.vt.edge.relay.Pipes.Pipe;
import dev.vt.os.Errno;
import dev.vt.os.ErrnoException;
import dev.vt.os.NativeBuffer;
import dev.vt.os.StreamSockets;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a connection. Small amounts are copied through the loop's buffer; once reads fill that buffer, bytes
 * are spliced through a pipe instead. While the receiver is full, at most {@link #MAX_SPLICED} bytes are held and
 * reading pauses. A flow with no pending bytes holds neither a buffer nor a pipe. Used by its connection's loop.
 */
final class Flow {
    /** The size of the loop's buffer, and the maximum that is buffered for a slow receiver. */
    static final int MAX_HELD = 1 << 16;

    /**
     * The maximum bytes in a pipe, whose slots may hold fragments larger than a page. Halving it costs 50% more CPU.
     */
    static final int MAX_SPLICED = 1 << 17;

    private static final int ROUNDS = 8;
    private static final int BULK_AFTER = 2;
    private static final int SMALL = 1 << 13;
    private static final int BULK_UNTIL = 8;

    private final Side from;
    private final Side to;
    private @Nullable NativeBuffer buffer;
    private @Nullable Pipe pipe;
    private int heldFrom;
    private int held;
    private long bytes;
    private boolean bulk;
    private int changing;
    private boolean inputEnded;
    private boolean done;

    Flow(Side from, Side to) {
        this.from = from;
        this.to = to;
    }

    /** The reason why {@link #move} returned. */
    enum Outcome {
        /** Blocked until the next poller event. */
        WAITS,
        /** More data is ready, but the flow yields to other connections. */
        MORE,
        /** All bytes and the end of the stream have been forwarded, or will be when both sockets are closed. */
        DONE,
        SENDER_FAILED,
        RECEIVER_FAILED
    }

    long bytes() {
        return bytes;
    }

    void count(int passed) {
        bytes += passed;
    }

    /** Whether the sender has finished; bytes may still be held. */
    boolean hasInputEnded() {
        return inputEnded;
    }

    boolean isDone() {
        return done;
    }

    boolean canMove() {
        return !done && (held > 0 ? to.isWritable() : inputEnded || from.isReadable());
    }

    /** Buffers the bytes that the receiver did not accept. */
    void hold(EventLoop loop, NativeBuffer source, int offset, int count) throws ErrnoException {
        NativeBuffer kept = loop.buffers().take();
        kept.bytes().put(0, source.bytes(), offset, count);
        buffer = kept;
        heldFrom = 0;
        held = count;
        to.full(loop);
    }

    Outcome move(EventLoop loop) throws ErrnoException {
        for (int round = 0; round < ROUNDS; round++) {
            if (held > 0) {
                Outcome stopped = flush(loop);
                if (stopped != null) {
                    return stopped;
                }
            }
            if (inputEnded) {
                releasePipe(loop);
                done = true;
                return Outcome.DONE;
            }
            if (!from.isReadable()) {
                releasePipe(loop);
                return Outcome.WAITS;
            }
            Outcome stopped = bulk ? splice(loop) : copy(loop);
            if (stopped != null) {
                return stopped;
            }
        }
        return Outcome.MORE;
    }

    private @Nullable Outcome copy(EventLoop loop) throws ErrnoException {
        StreamSockets sockets = loop.sockets();
        NativeBuffer scratch = loop.scratch();
        int n = sockets.read(from.fd(), scratch, 0, MAX_HELD);
        if (n <= 0) {
            return nothingRead(n);
        }
        bytes += n;
        from.afterRead(loop, bytes);
        int flags = 0;
        if (n < MAX_HELD) {
            changing = 0;
            // A short read means that the socket is drained (epoll(7)). If the stream has ended, send the last bytes
            // together with the FIN that follows.
            if (from.endsWithShortRead()) {
                inputEnded = true;
                flags = StreamSockets.MORE;
            } else if (!from.hasPeerFinished()) {
                from.drained();
            }
        } else if (++changing >= BULK_AFTER) {
            bulk = true;
            changing = 0;
        }
        to.beforeWrite(loop, false, n);
        int written = sockets.write(to.fd(), scratch, 0, n, flags);
        if (written == n) {
            return null;
        }
        if (written < 0 && written != -Errno.EAGAIN) {
            return Outcome.RECEIVER_FAILED;
        }
        int taken = Math.max(0, written);
        hold(loop, scratch, taken, n - taken);
        return Outcome.WAITS;
    }

    private @Nullable Outcome splice(EventLoop loop) {
        Pipe through = pipe;
        if (through == null) {
            through = loop.pipes().take();
            if (through == null) {
                bulk = false;
                return null;
            }
            pipe = through;
        }
        int n = loop.sockets().splice(from.fd(), through.writeEnd(), MAX_SPLICED);
        if (n <= 0) {
            Outcome stopped = nothingRead(n);
            if (stopped == Outcome.WAITS) {
                releasePipe(loop);
            }
            return stopped;
        }
        bytes += n;
        held = n;
        changing = n < SMALL ? changing + 1 : 0;
        if (changing >= BULK_UNTIL) {
            bulk = false;
            changing = 0;
        }
        return null;
    }

    /** @return null at the end of the stream, which is forwarded next */
    private @Nullable Outcome nothingRead(int result) {
        if (result == 0) {
            inputEnded = true;
            return null;
        }
        if (result == -Errno.EAGAIN) {
            from.drained();
            return Outcome.WAITS;
        }
        return Outcome.SENDER_FAILED;
    }

    /** @return null once nothing is held */
    private @Nullable Outcome flush(EventLoop loop) throws ErrnoException {
        StreamSockets sockets = loop.sockets();
        NativeBuffer kept = buffer;
        Pipe through = pipe;
        while (held > 0) {
            int n = -Errno.EAGAIN;
            if (kept != null) {
                n = sockets.write(to.fd(), kept, heldFrom, held, 0);
            } else if (through != null) {
                n = sockets.splice(through.readEnd(), to.fd(), held);
            }
            if (n == -Errno.EAGAIN) {
                to.full(loop);
                return Outcome.WAITS;
            }
            if (n < 0) {
                return Outcome.RECEIVER_FAILED;
            }
            held -= n;
            heldFrom += n;
        }
        if (kept != null) {
            buffer = null;
            loop.buffers().give(kept);
        }
        return null;
    }

    /** Returns the pipe to the pool, so that an idle flow holds none and the next flow reuses a warm one. */
    private void releasePipe(EventLoop loop) {
        Pipe through = pipe;
        if (through != null) {
            pipe = null;
            loop.pipes().give(through, held == 0);
        }
    }

    /** Discards pending bytes when the connection closes. */
    void close(EventLoop loop) {
        NativeBuffer kept = buffer;
        if (kept != null) {
            buffer = null;
            loop.buffers().give(kept);
        }
        releasePipe(loop);
    }
}
