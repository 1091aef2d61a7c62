package dev.vt.agent.exec;

import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * The input frames of a session as a stream. One thread adds frames and another reads. The stream ends only if the
 * client ends its input. The reader is interrupted when the session ends.
 */
final class SessionInput extends InputStream {
    private static final int READ_AHEAD = 16;

    private final BlockingQueue<byte[]> frames = new ArrayBlockingQueue<>(READ_AHEAD);
    private volatile boolean closed;
    private byte[] frame = {};
    private int position;
    private boolean ended;

    /** Blocks while the reader is behind. */
    void add(byte[] input) throws InterruptedException {
        if (!closed) {
            frames.put(input);
        }
    }

    /** Ends the stream after the frames that were added. */
    void finish() throws InterruptedException {
        add(new byte[0]);
    }

    @Override
    public int read() throws InterruptedIOException {
        fill();
        return ended ? -1 : frame[position++] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws InterruptedIOException {
        if (length == 0) {
            return 0;
        }
        fill();
        if (ended) {
            return -1;
        }
        int count = Math.min(length, frame.length - position);
        System.arraycopy(frame, position, buffer, offset, count);
        position += count;
        return count;
    }

    private void fill() throws InterruptedIOException {
        try {
            while (!ended && position >= frame.length) {
                frame = frames.take();
                ended = frame.length == 0;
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
