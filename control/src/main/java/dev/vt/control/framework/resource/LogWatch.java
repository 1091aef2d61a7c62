package dev.vt.control.framework.resource;

import dev.vt.eventlog.EventFilter;
import dev.vt.eventlog.EventReader;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refreshes in-memory state from the views whenever this server has applied a matching event. Its own virtual thread
 * follows the log, and retries a failed refresh until it succeeds.
 */
public final class LogWatch implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LogWatch.class);
    private static final Duration WAIT = Duration.ofMillis(500);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    private final String name;
    private final EventReader events;
    private final EventFilter filter;
    private final Runnable refresh;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CancellableWait waits = new CancellableWait();
    private final Thread thread;
    /** Once the thread has started, only that thread uses this. */
    private long cursor;

    /** @param refresh reads the views; called by {@link #start} and then by the watch's thread */
    public LogWatch(String name, EventReader events, EventFilter filter, Runnable refresh) {
        this.name = name;
        this.events = events;
        this.filter = filter;
        this.refresh = refresh;
        this.thread = Thread.ofVirtual().name(name).unstarted(this::follow);
    }

    /** Refreshes, then follows the log. Call it once, after the store is open. */
    public void start() {
        // Read the head before the views, so that an event in between is seen twice and not missed.
        cursor = events.head();
        refresh.run();
        thread.start();
    }

    private void follow() {
        while (closing.getCount() > 0) {
            try {
                if (waits.await(() -> events.awaitBeyond(cursor, WAIT)) > cursor) {
                    EventReader.Page page = events.read(cursor, EventReader.MAX_LIMIT, filter);
                    if (!page.events().isEmpty()) {
                        refresh.run();
                    }
                    cursor = Math.max(cursor, page.scannedTo());
                }
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                if (closing.getCount() > 0) {
                    log.warn("cannot follow the log, retrying watch={}", name, e);
                    pause();
                }
            }
        }
    }

    private void pause() {
        try {
            closing.await(AFTER_FAILURE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops the thread. A refresh in progress gets up to ten seconds to finish. */
    @Override
    public void close() {
        closing.countDown();
        waits.cancel();
        try {
            thread.join(Duration.ofSeconds(10));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
