package dev.vt.runtime.container;

import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.SavedVm;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState;
import dev.vt.runtime.VmState.Phase;
import dev.vt.runtime.host.ProcessIdentity;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * One container, tracked by its first process, whose exit kills all the others. Only the owner changes the phase; any
 * thread may read it. The process is not a child, so its exit is detected by polling, which speeds up once the channel
 * has closed.
 */
final class ContainerVm {
    private static final long SELDOM_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long OFTEN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long ENDING_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final SavedVm saved;
    private final Optional<ProcessIdentity> process;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition looked = lock.newCondition();
    private Phase phase;
    private long lookOftenUntil = System.nanoTime();

    /** @param process empty if it is known to have exited */
    ContainerVm(SavedVm saved, Optional<ProcessIdentity> process, Phase phase) {
        this.saved = saved;
        this.process = process;
        this.phase = phase;
    }

    VmSpec spec() {
        return saved.spec();
    }

    Phase phase() {
        if (!isAlive()) {
            return Phase.STOPPED;
        }
        lock.lock();
        try {
            return phase;
        } finally {
            lock.unlock();
        }
    }

    void enter(Phase next) {
        lock.lock();
        try {
            phase = next;
        } finally {
            lock.unlock();
        }
    }

    VmState state() {
        return new VmState(spec().id(), phase(), spec().bootId(), spec().labels());
    }

    void kill() {
        process.ifPresent(ProcessIdentity::kill);
        lookOften();
    }

    boolean awaitExit(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        lock.lockInterruptibly();
        try {
            while (isAlive()) {
                long now = System.nanoTime();
                if (now - deadline >= 0) {
                    return false;
                }
                long pause = now - lookOftenUntil < 0 ? OFTEN_NANOS : SELDOM_NANOS;
                looked.awaitNanos(Math.min(pause, deadline - now));
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Wraps the channel so that its end wakes the threads that wait for the container to exit. */
    ByteChannelPair watched(ByteChannelPair channel) {
        return new Watched(channel, this::lookOften);
    }

    private boolean isAlive() {
        return process.map(ProcessIdentity::isAlive).orElse(false);
    }

    private void lookOften() {
        lock.lock();
        try {
            lookOftenUntil = System.nanoTime() + ENDING_NANOS;
            looked.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private record Watched(ByteChannelPair channel, Runnable ended) implements ByteChannelPair {
        @Override
        public InputStream input() {
            return new FilterInputStream(channel.input()) {
                @Override
                public int read() throws IOException {
                    return told(in.read());
                }

                @Override
                public int read(byte[] target, int offset, int length) throws IOException {
                    return told(in.read(target, offset, length));
                }
            };
        }

        private int told(int result) {
            if (result < 0) {
                ended.run();
            }
            return result;
        }

        @Override
        public OutputStream output() {
            return channel.output();
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
