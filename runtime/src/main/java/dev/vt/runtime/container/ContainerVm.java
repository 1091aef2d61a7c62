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
    private static final long SLOW_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long FAST_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long FAST_POLL_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final SavedVm saved;
    private final Optional<ProcessIdentity> process;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition wakeUp = lock.newCondition();
    private Phase phase;
    private long pollFastUntil = System.nanoTime();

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
        pollFast();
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
                long pause = now - pollFastUntil < 0 ? FAST_POLL_NANOS : SLOW_POLL_NANOS;
                wakeUp.awaitNanos(Math.min(pause, deadline - now));
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Wraps the channel so that its end wakes the threads that wait for the container to exit. */
    ByteChannelPair watched(ByteChannelPair channel) {
        return new Watched(channel, this::pollFast);
    }

    private boolean isAlive() {
        return process.map(ProcessIdentity::isAlive).orElse(false);
    }

    private void pollFast() {
        lock.lock();
        try {
            pollFastUntil = System.nanoTime() + FAST_POLL_PERIOD_NANOS;
            wakeUp.signalAll();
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
                    return notifyOnEnd(in.read());
                }

                @Override
                public int read(byte[] target, int offset, int length) throws IOException {
                    return notifyOnEnd(in.read(target, offset, length));
                }
            };
        }

        private int notifyOnEnd(int result) {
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
