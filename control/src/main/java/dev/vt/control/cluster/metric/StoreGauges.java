package dev.vt.control.cluster.metric;

import dev.vt.control.cluster.metric.ServerMetrics.Reading;
import dev.vt.control.cluster.store.ControlStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** Updates the gauges of the event log, its views and its consumers. Thread-safe. */
public final class StoreGauges implements Runnable {
    private final ServerMetrics metrics;
    private final ControlStore store;
    private final IntSupplier eventStreams;
    private final LongSupplier slowestCursor;
    private final String version;

    public StoreGauges(
            ServerMetrics metrics,
            ControlStore store,
            IntSupplier eventStreams,
            LongSupplier slowestCursor,
            String version) {
        this.metrics = metrics;
        this.store = store;
        this.eventStreams = eventStreams;
        this.slowestCursor = slowestCursor;
        this.version = version;
    }

    @Override
    public synchronized void run() {
        long head = store.head();
        one(Families.LAST_EVENT, head);
        one(Families.LOG_BYTES, store.store().logBytes());
        one(Families.APPLY_LAG, store.store().waitingBatches());
        List<Reading> lags = new ArrayList<>();
        for (Map.Entry<String, Long> view : store.store().derivedCheckpoints().entrySet()) {
            lags.add(Reading.of(eventsAfter(view.getValue(), head), view.getKey()));
        }
        metrics.set(Families.PROJECTION_LAG, lags);
        metrics.set(Families.CONSUMER_LAG, List.of(Reading.of(eventsAfter(slowestCursor.getAsLong(), head), "events")));
        metrics.set(Families.STREAMS_OPEN, List.of(Reading.of(eventStreams.getAsInt(), "events")));
        metrics.build(version, store.featureLevel());
        metrics.set(
                Families.SIDE_RECORDS,
                store.read(handle -> Reading.query(
                        handle, "SELECT kind, count(*) FROM log.side_records GROUP BY kind ORDER BY kind")));
    }

    /** Counts the events instead of subtracting ids, because each recovery leaves a gap in the ids. */
    private long eventsAfter(long cursor, long head) {
        return cursor >= head
                ? 0
                : store.read(handle -> handle.createQuery(
                                "SELECT count(*) FROM log.events WHERE event_id > :cursor AND event_id <= :head")
                        .bind("cursor", cursor)
                        .bind("head", head)
                        .mapTo(Long.class)
                        .one());
    }

    private void one(Families.Family family, long value) {
        metrics.set(family, List.of(Reading.of(value)));
    }
}
