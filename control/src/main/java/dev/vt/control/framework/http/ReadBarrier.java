package dev.vt.control.framework.http;

import java.time.Duration;

/**
 * Reports and awaits the progress of this server's views, so that a client never reads a state older than one it has
 * seen. Thread-safe.
 */
public interface ReadBarrier {
    /** Returns the id of the last event applied to the core views. */
    long head();

    /** Blocks until the core views contain this event. Returns false if {@code limit} expires first. */
    boolean await(long eventId, Duration limit) throws InterruptedException;
}
