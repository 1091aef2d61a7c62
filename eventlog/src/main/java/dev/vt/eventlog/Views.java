package dev.vt.eventlog;

import java.time.Duration;
import java.util.Collection;
import org.jdbi.v3.core.HandleCallback;

/**
 * Reads the tables of projections over a bounded pool of read-only connections. Table names are unqualified. Each call
 * is one transaction with one snapshot. Thread-safe.
 */
public interface Views {
    /** How long a session-consistent read waits for its event. */
    Duration READ_WAIT = Duration.ofSeconds(5);

    /** Reads the currently committed state. */
    <T, X extends Exception> T read(HandleCallback<T, X> query) throws X;

    /**
     * Waits until the core views have reached the event, then reads.
     *
     * @throws dev.vt.kernel.ProblemException {@code read_wait_timeout}
     */
    <T, X extends Exception> T readAtLeast(long minEventId, Duration timeout, HandleCallback<T, X> query) throws X;

    /** Like {@link #readAtLeast(long, Duration, HandleCallback)}, but also waits for these derived projections. */
    <T, X extends Exception> T readAtLeast(
            long minEventId, Collection<String> derived, Duration timeout, HandleCallback<T, X> query) throws X;
}
