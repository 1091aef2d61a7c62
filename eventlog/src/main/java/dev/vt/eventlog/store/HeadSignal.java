package dev.vt.eventlog.store;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** The id of the latest committed event, which any thread may wait on. Only the committing thread advances it. */
final class HeadSignal {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition raised = lock.newCondition();
    private volatile long head;

    long head() {
        return head;
    }

    void raise(long eventId) {
        lock.lock();
        try {
            if (eventId > head) {
                head = eventId;
                raised.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns the head, which is beyond {@code eventId} unless the wait timed out. */
    long awaitBeyond(long eventId, Duration timeout) throws InterruptedException {
        if (head > eventId) {
            return head;
        }
        long left = timeout.toNanos();
        lock.lockInterruptibly();
        try {
            while (head <= eventId && left > 0) {
                left = raised.awaitNanos(left);
            }
            return head;
        } finally {
            lock.unlock();
        }
    }

    /** Wakes all waiters on close. Best effort: a waiter that is missed wakes at its own timeout. */
    void wakeAll() {
        if (lock.tryLock()) {
            try {
                raised.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    static Duration remaining(long deadlineNanos) {
        return Duration.of(Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS.toChronoUnit());
    }
}
