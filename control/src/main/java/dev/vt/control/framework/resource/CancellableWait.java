package dev.vt.control.framework.resource;

import org.jspecify.annotations.Nullable;

/**
 * Lets one thread wait for new events and any other thread cancel the wait. The thread is interrupted only while it
 * waits, because an interrupt at another time would break a database connection.
 */
final class CancellableWait {
    /** A call that only blocks, and so is safe to interrupt. */
    interface Wait<T> {
        T await() throws InterruptedException;
    }

    private @Nullable Thread waiting;
    private boolean cancelled;

    /** @throws InterruptedException once {@link #cancel} has been called */
    <T> T await(Wait<T> wait) throws InterruptedException {
        synchronized (this) {
            if (cancelled) {
                throw new InterruptedException("the wait was cancelled");
            }
            waiting = Thread.currentThread();
        }
        try {
            return wait.await();
        } finally {
            synchronized (this) {
                waiting = null;
                if (cancelled) {
                    // Clear an interrupt that arrived after the wait returned.
                    Thread.interrupted();
                }
            }
        }
    }

    /** Cancels the current wait and all later ones. */
    synchronized void cancel() {
        cancelled = true;
        if (waiting != null) {
            waiting.interrupt();
        }
    }
}
