package dev.vt.runtime.sim;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** An in-memory pipe with a buffer of 256 KiB. Unlike the JDK's, it is not tied to particular threads. */
final class Pipe {
    private static final int CAPACITY = 256 << 10;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Queue<byte[]> pieces = new ArrayDeque<>();
    /** The read offset in the first piece. */
    private int first;

    private int count;
    private boolean closed;

    InputStream input() {
        return new Input();
    }

    OutputStream output() {
        return new Output();
    }

    /** Readers get what is left, then the end; writers get an error. */
    void close() {
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private final class Input extends InputStream {
        @Override
        public int read() {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) {
            lock.lock();
            try {
                while (count == 0) {
                    if (closed) {
                        return -1;
                    }
                    changed.awaitUninterruptibly();
                }
                byte[] piece = pieces.element();
                int n = Math.min(length, piece.length - first);
                System.arraycopy(piece, first, target, offset, n);
                first += n;
                count -= n;
                if (first == piece.length) {
                    pieces.remove();
                    first = 0;
                }
                changed.signalAll();
                return n;
            } finally {
                lock.unlock();
            }
        }
    }

    private final class Output extends OutputStream {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            lock.lock();
            try {
                for (int done = 0; done < length; ) {
                    while (count == CAPACITY && !closed) {
                        changed.awaitUninterruptibly();
                    }
                    if (closed) {
                        throw new IOException("pipe closed");
                    }
                    int n = Math.min(length - done, CAPACITY - count);
                    pieces.add(Arrays.copyOfRange(source, offset + done, offset + done + n));
                    count += n;
                    done += n;
                    changed.signalAll();
                }
            } finally {
                lock.unlock();
            }
        }
    }
}
