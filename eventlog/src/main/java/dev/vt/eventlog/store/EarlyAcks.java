package dev.vt.eventlog.store;

import dev.vt.eventlog.ChangeListener;
import dev.vt.eventlog.Views;
import dev.vt.eventlog.apply.PreparedBatch;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Tracks batches that were acknowledged before their database commit. A later read on this server waits for that
 * commit, so that to callers it appears to precede the acknowledgement. Thread-safe.
 */
public final class EarlyAcks {
    private static final Duration HURRY_EVERY = Duration.ofMillis(5);

    private final ChangeListener changes;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition moved = lock.newCondition();
    private volatile long acknowledged;
    private volatile long readable;
    private volatile Runnable hurry = () -> {};

    EarlyAcks(ChangeListener changes) {
        this.changes = changes;
    }

    /** @param action requests an early commit of the acknowledged batches; called by readers, and must not block */
    public void onWait(Runnable action) {
        hurry = action;
    }

    /** Requests an early commit, because a reader is waiting. */
    void hurry() {
        hurry.run();
    }

    /**
     * Records batches before they are acknowledged.
     *
     * @param index the index of their entry in the log; increasing
     */
    public void acknowledge(long index, List<PreparedBatch> batches) {
        lock.lock();
        try {
            acknowledged = Math.max(acknowledged, index);
        } finally {
            lock.unlock();
        }
        // Notify only now, so that a cache which reloads a row waits for the commit and reads the new row.
        batches.forEach(prepared -> changes.changed(prepared.batch()));
    }

    /** Reports that everything up to this index is committed. */
    public void readable(long index) {
        if (index <= readable) {
            return;
        }
        lock.lock();
        try {
            readable = index;
            moved.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Reports that nothing more will be committed. Readers no longer wait. */
    public void end() {
        readable(Long.MAX_VALUE);
    }

    /**
     * Waits until all acknowledged batches are committed; usually returns immediately.
     *
     * @throws ProblemException {@code read_wait_timeout}
     */
    void await() {
        long needed = acknowledged;
        if (readable >= needed) {
            return;
        }
        long deadline = System.nanoTime() + Views.READ_WAIT.toNanos();
        boolean reached = false;
        while (!reached && !Thread.currentThread().isInterrupted() && System.nanoTime() - deadline < 0) {
            // Repeat the request, in case more batches were acknowledged since the last one.
            hurry.run();
            reached = reached(needed, HURRY_EVERY);
        }
        if (!reached) {
            throw new ProblemException(Problem.of(
                            ErrorCode.READ_WAIT_TIMEOUT,
                            "This server has not yet committed the writes that it acknowledged.")
                    .withHint("Try again."));
        }
    }

    private boolean reached(long needed, Duration within) {
        long left = within.toNanos();
        lock.lock();
        try {
            while (readable < needed && left > 0) {
                left = moved.awaitNanos(left);
            }
            return readable >= needed;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            lock.unlock();
        }
    }
}
