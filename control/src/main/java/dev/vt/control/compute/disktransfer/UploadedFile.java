package dev.vt.control.compute.disktransfer;

import dev.vt.control.compute.disktransfer.TransferFailure.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The parts of an upload as a stream, with at most three in memory. Request threads add parts, and one thread reads. */
final class UploadedFile extends InputStream {
    static final int MAX_PART_BYTES = 8 << 20;

    private static final int MAX_WAITING = 2;

    private record Part(long zeros, byte[] bytes) {
        long length() {
            return zeros + bytes.length;
        }
    }

    private final long size;
    private final Duration idleTimeout;
    private final Deque<Part> waiting = new ArrayDeque<>();
    private long received;
    private boolean closed;

    // Only the reader uses these.
    private Part current = new Part(0, new byte[0]);
    private long position;

    /** @param idleTimeout how long the reader waits for a part */
    UploadedFile(long size, Duration idleTimeout) {
        this.size = size;
        this.idleTimeout = idleTimeout;
    }

    long size() {
        return size;
    }

    synchronized long received() {
        return received;
    }

    /**
     * Appends zeros and then bytes, which must fit into the file. Does nothing if the offset is not {@link #received},
     * so that a part can be repeated, or if the reader is still behind after the timeout.
     */
    synchronized void add(long offset, long zeros, byte[] bytes, Duration timeout) throws InterruptedException {
        Part part = new Part(zeros, bytes);
        await(() -> waiting.size() < MAX_WAITING || offset != received, timeout);
        if (!closed && offset == received && waiting.size() < MAX_WAITING && part.length() > 0) {
            waiting.add(part);
            received += part.length();
            notifyAll();
        }
    }

    private synchronized void await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!closed && !condition.getAsBoolean() && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
    }

    /** Returns false at the end of the file. */
    private synchronized boolean advance() throws IOException {
        try {
            await(() -> !waiting.isEmpty() || received == size, idleTimeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the import was cancelled");
        }
        if (closed) {
            throw new IOException("the import has ended");
        }
        if (waiting.isEmpty()) {
            if (received == size) {
                return false;
            }
            throw new TransferException(
                    Reason.ABANDONED, "the upload stopped after " + received + " bytes", "start the import again");
        }
        current = waiting.remove();
        position = 0;
        notifyAll();
        return true;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        Part part = current;
        if (position == part.length()) {
            if (!advance()) {
                return -1;
            }
            part = current;
        }
        boolean inZeros = position < part.zeros();
        int count = (int) Math.min(length, (inZeros ? part.zeros() : part.length()) - position);
        if (inZeros) {
            Arrays.fill(buffer, offset, offset + count, (byte) 0);
        } else {
            System.arraycopy(part.bytes(), (int) (position - part.zeros()), buffer, offset, count);
        }
        position += count;
        if (position == part.length()) {
            // An ended import is retained for its status, and must not retain a part.
            current = new Part(0, new byte[0]);
            position = 0;
        }
        return count;
    }

    @Override
    public synchronized void close() {
        closed = true;
        waiting.clear();
        notifyAll();
    }
}
