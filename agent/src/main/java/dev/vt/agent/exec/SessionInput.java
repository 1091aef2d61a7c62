package dev.vt.agent.exec;

import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * The input frames of a session as a stream. One thread adds frames and another reads. The stream has no end: its
 * content must delimit itself, and the reader is interrupted when the session ends.
 */
final class SessionInput extends InputStream {
    private static final int READ_AHEAD = 16;

    private final BlockingQueue<byte[]> frames = new ArrayBlockingQueue<>(READ_AHEAD);
    private volatile boolean closed;
    private byte[] frame = {};
    private int position;

    /** Blocks while the reader is behind. */
    void add(byte[] input) throws InterruptedException {
        if (!closed) {
            frames.put(input);
        }
    }

    @Override
    public int read() throws InterruptedIOException {
        fill();
        return frame[position++] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws InterruptedIOException {
        if (length == 0) {
            return 0;
        }
        fill();
        int count = Math.min(length, frame.length - position);
        System.arraycopy(frame, position, buffer, offset, count);
        position += count;
        return count;
    }

    private void fill() throws InterruptedIOException {
        try {
            while (position >= frame.length) {
                frame = frames.take();
                // The first byte is the frame's type.
                position = 1;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the session has ended");
        }
    }

    @Override
    public void close() {
        closed = true;
        frames.clear();
    }
}
