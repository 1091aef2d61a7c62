package dev.vt.control.cluster.event;

import dev.vt.control.framework.http.StreamSink;
import dev.vt.eventlog.EventFilter;
import dev.vt.eventlog.EventJson;
import dev.vt.eventlog.EventReader;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.function.Predicate;

/** Streams the log to one client: each event once, and a {@code head} message every ten seconds. Runs on one thread. */
final class EventTail {
    private static final int READ = 200;
    private static final Duration WAIT = Duration.ofMillis(500);
    private static final Duration HEAD_EVERY = Duration.ofSeconds(10);

    private final EventReader events;
    private final EventFilter filter;
    private final Predicate<StoredEvent> visible;
    private volatile long cursor;
    private long lastHead = System.nanoTime();

    EventTail(EventReader events, EventFilter filter, Predicate<StoredEvent> visible, long after) {
        this.events = events;
        this.filter = filter;
        this.visible = visible;
        this.cursor = after;
    }

    /** Returns the id up to which all events have been sent. Read by the metrics thread. */
    long cursor() {
        return cursor;
    }

    void run(StreamSink sink) {
        head(sink);
        while (!sink.ended()) {
            EventReader.Page page = events.read(cursor, READ, filter);
            for (StoredEvent event : page.events()) {
                if (visible.test(event)) {
                    sink.send("event", Long.toString(event.eventId()), EventJson.write(event));
                }
            }
            cursor = Math.max(cursor, page.scannedTo());
            if (System.nanoTime() - lastHead >= HEAD_EVERY.toNanos()) {
                head(sink);
            }
            if (page.events().isEmpty() && !pause()) {
                return;
            }
        }
    }

    private void head(StreamSink sink) {
        sink.send("head", Long.toString(cursor), Json.object().put("event_id", cursor));
        lastHead = System.nanoTime();
    }

    private boolean pause() {
        try {
            events.awaitBeyond(cursor, WAIT);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
