package dev.vt.control.framework.resource;

import org.jspecify.annotations.Nullable;

/**
 * Where the one thread of a follower waits for new events, and from where any other thread calls it off. Only the wait is
 * interrupted: an interrupt at any other moment would break a database connection.
 */
final class EndableWait {
    /** Waits, and nothing else. */
    interface Wait<T> {
        T await() throws InterruptedException;
    }

    private @Nullable Thread waiting;
    private boolean ended;

    /** @throws InterruptedException once {@link #end} was called */
    <T> T await(Wait<T> wait) throws InterruptedException {
        synchronized (this) {
            if (ended) {
                throw new InterruptedException("the wait has ended");
            }
            waiting = Thread.currentThread();
        }
        try {
            return wait.await();
        } finally {
            synchronized (this) {
                waiting = null;
                if (ended) {
                    // It may have come when the wait was over.
                    Thread.interrupted();
                }
            }
        }
    }

    /** Ends the wait that is on, and all later ones. */
    synchronized void end() {
        ended = true;
        if (waiting != null) {
            waiting.interrupt();
        }
    }
}
