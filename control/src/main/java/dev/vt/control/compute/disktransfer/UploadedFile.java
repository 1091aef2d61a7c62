package dev.vt.control.compute.disktransfer;

import dev.vt.control.compute.disktransfer.TransferFailure.Reason;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The parts of an upload as a stream. It buffers little, because whole parts would survive young collections and grow the
 * heap to its limit. Request threads add parts, and one thread reads.
 */
final class UploadedFile extends InputStream {
    static final int MAX_PART_BYTES = 8 << 20;

    private static final int MAX_WAITING_BYTES = 256 << 10;

    private record Part(long zeros, byte[] bytes) {
        long length() {
            return zeros + bytes.length;
        }
    }

    private final long size;
    private final Duration idleTimeout;
    private final Deque<Part> waiting = new ArrayDeque<>();
    private long waitingBytes;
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
     * Appends zeros at an offset, and returns the stream for the bytes that follow them. Anything that does not continue
     * at {@link #received} is discarded, so a part can be repeated. So is the rest of the part if the reader is still
     * behind after the timeout.
     *
     * @throws ProblemException {@code invalid_argument}, also from the stream, if the part ends beyond the file
     */
    OutputStream part(long offset, long zeros, Duration timeout) throws InterruptedIOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        add(offset, new Part(zeros, new byte[0]), deadline);
        return new OutputStream() {
            private long at = offset + zeros;

            @Override
            public void write(int value) throws InterruptedIOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws InterruptedIOException {
                add(at, new Part(0, Arrays.copyOfRange(bytes, from, from + length)), deadline);
                at += length;
            }
        };
    }

    private synchronized void add(long offset, Part part, long deadline) throws InterruptedIOException {
        if (offset + part.length() > size) {
            throw new ProblemException(Problem.of(ErrorCode.INVALID_ARGUMENT, "the part ends beyond size_bytes"));
        }
        await(() -> waitingBytes < MAX_WAITING_BYTES || offset != received, deadline);
        if (!closed && offset == received && waitingBytes < MAX_WAITING_BYTES && part.length() > 0) {
            waiting.add(part);
            waitingBytes += part.length();
            received += part.length();
            notifyAll();
        }
    }

    private synchronized void await(BooleanSupplier condition, long deadline) throws InterruptedIOException {
        try {
            while (!closed && !condition.getAsBoolean() && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /** Returns false at the end of the file. */
    private synchronized boolean advance() throws IOException {
        await(() -> !waiting.isEmpty() || received == size, System.nanoTime() + idleTimeout.toNanos());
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
        waitingBytes -= current.length();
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
