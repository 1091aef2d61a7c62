package dev.vt.agent.actor;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/**
 * A bounded queue between any number of senders and the one virtual thread of an actor.
 *
 * @param <M> the actor's messages
 */
public final class Mailbox<M> {
    private final int capacity;
    private final Timeline timeline;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final ArrayDeque<M> messages = new ArrayDeque<>();
    private boolean closed;

    public Mailbox(int capacity, Timeline timeline) {
        this.capacity = capacity;
        this.timeline = timeline;
    }

    /** Adds a message, blocking while the mailbox is full. Returns false if the mailbox is closed. */
    public boolean put(M message) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (messages.size() >= capacity && !closed) {
                changed.await();
            }
            add(message);
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    /** Like {@link #put}, but returns false if the thread is interrupted. The interrupt flag stays set. */
    public boolean send(M message) {
        try {
            return put(message);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Like {@link #put}, but ignores interrupts. Use it for a result that the actor waits for, from a job that the
     * actor may just have cancelled. The interrupt flag stays set.
     */
    public boolean putUninterruptibly(M message) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return put(message);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Adds a message without blocking. Returns false if the mailbox is full or closed. */
    public boolean offer(M message) {
        lock.lock();
        try {
            if (closed || messages.size() >= capacity) {
                return false;
            }
            add(message);
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Removes the obsolete messages and adds this one. Never blocks, and ignores the capacity. */
    public void replace(Predicate<M> obsolete, M message) {
        lock.lock();
        try {
            messages.removeIf(obsolete);
            add(message);
        } finally {
            lock.unlock();
        }
    }

    /** Returns a message that the actor could not handle to the head of the queue. */
    public void putBack(M message) {
        lock.lock();
        try {
            messages.addFirst(message);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Removes the obsolete messages. */
    public void discard(Predicate<M> obsolete) {
        lock.lock();
        try {
            messages.removeIf(obsolete);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the next message, or empty once {@code until} has passed or the mailbox is closed and drained. */
    public Optional<M> take(Instant until) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (messages.isEmpty()) {
                if (closed || !timeline.instant().isBefore(until)) {
                    return Optional.empty();
                }
                timeline.await(lock, changed, until);
            }
            M message = messages.remove();
            changed.signalAll();
            return Optional.of(message);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns whether the mailbox is closed. A failed actor is not restarted after that, even with unhandled messages:
     * the next agent process receives them again.
     */
    public boolean isClosed() {
        lock.lock();
        try {
            return closed;
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether the mailbox is closed and drained. */
    public boolean isFinished() {
        lock.lock();
        try {
            return closed && messages.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    public void close() {
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void add(M message) {
        if (!closed) {
            messages.add(message);
            changed.signalAll();
        }
    }
}
