package dev.vt.agent.exec;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Buffers a command's output for a client that may disconnect and resume. There is one writer and one reader at a time;
 * a new reader replaces the previous one. No output is dropped: when the buffer is full, {@link #put} blocks, and so
 * does the command.
 */
final class SessionOutput {
    /** The buffer size while a client is connected. */
    static final int WINDOW = 128 * 1024;
    /** The buffer size while the client is disconnected, and the amount of sent output retained for replay. */
    static final int RING = 1024 * 1024;

    /**
     * One frame of output.
     *
     * @param end the offset in the output after this frame
     */
    private record Piece(byte[] frame, long end) {
        long start() {
            return end - bytes();
        }

        int bytes() {
            return frame.length - 1;
        }
    }

    /**
     * The result of attaching a client.
     *
     * @param reader the token to pass to {@link #take}
     * @param missed the number of bytes that can no longer be replayed
     */
    record Replay(int reader, long replayed, long missed) {}

    private final boolean resumable;
    private final Deque<Piece> sent = new ArrayDeque<>();
    private final Deque<Piece> waiting = new ArrayDeque<>();
    private long sentBytes;
    private long waitingBytes;
    private long total;
    private int reader;
    private boolean disconnected = true;
    private @Nullable Instant disconnectedSince;
    private byte @Nullable [] exit;
    private boolean closed;

    /** @param resumable whether a client may resume the session */
    SessionOutput(boolean resumable) {
        this.resumable = resumable;
    }

    /** Adds a frame of output. Blocks while the buffer is full, unless it is {@link #close closed}. */
    synchronized void put(byte[] frame) throws InterruptedException {
        while (!closed && exit == null && waitingBytes >= (disconnected && resumable ? RING : WINDOW)) {
            wait();
        }
        if (!closed && exit == null) {
            total += frame.length - 1;
            waiting.add(new Piece(frame, total));
            waitingBytes += frame.length - 1;
            notifyAll();
        }
    }

    /**
     * Sets the exit frame. Only the first call has an effect.
     *
     * @param bytesIn the number of input bytes that the command received, reported in the frame
     */
    synchronized void finish(byte[] exitFrame, long bytesIn) {
        if (exit == null) {
            exit = ExecFrames.counted(exitFrame, bytesIn, total);
            notifyAll();
        }
    }

    synchronized boolean isFinished() {
        return exit != null;
    }

    /**
     * Returns the next frame for this reader. The exit frame comes last, and every reader gets it. Returns null once
     * the reader is replaced or the buffer is closed.
     */
    synchronized byte @Nullable [] take(int by) throws InterruptedException {
        while (by == reader && !closed && waiting.isEmpty() && exit == null) {
            wait();
        }
        if (by != reader || closed) {
            return null;
        }
        Piece piece = waiting.poll();
        if (piece == null) {
            return exit;
        }
        waitingBytes -= piece.bytes();
        if (resumable) {
            sent.add(piece);
            sentBytes += piece.bytes();
            while (sentBytes - sent.element().bytes() >= RING) {
                sentBytes -= sent.remove().bytes();
            }
        }
        notifyAll();
        return piece.frame();
    }

    /** Attaches a client that has already received this many bytes, replacing the previous reader. */
    synchronized Replay attach(long received) {
        while (!sent.isEmpty() && sent.getLast().end() > received) {
            Piece piece = sent.removeLast();
            sentBytes -= piece.bytes();
            Piece rest = after(piece, received);
            waiting.addFirst(rest);
            waitingBytes += rest.bytes();
        }
        long next = waiting.isEmpty() ? total : waiting.element().start();
        reader++;
        disconnected = false;
        disconnectedSince = null;
        notifyAll();
        return new Replay(reader, waitingBytes, Math.max(0, next - received));
    }

    private static Piece after(Piece piece, long received) {
        if (received <= piece.start()) {
            return piece;
        }
        int from = 1 + (int) (received - piece.start());
        byte[] rest = Arrays.copyOfRange(piece.frame(), from - 1, piece.frame().length);
        rest[0] = piece.frame()[0];
        return new Piece(rest, piece.end());
    }

    /** Detaches a reader whose client disconnected. Returns false if it was already replaced. */
    synchronized boolean detach(int by, Instant now) {
        if (by != reader) {
            return false;
        }
        reader++;
        disconnected = true;
        disconnectedSince = now;
        notifyAll();
        return true;
    }

    /** Returns when the client disconnected, or null while one is connected and before the first one. */
    synchronized @Nullable Instant disconnectedSince() {
        return disconnectedSince;
    }

    /** Releases all blocked threads; no more output will be read. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }
}
