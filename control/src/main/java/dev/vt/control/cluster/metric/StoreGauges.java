package dev.vt.control.cluster.metric;

import dev.vt.control.cluster.metric.ServerMetrics.Reading;
import dev.vt.control.cluster.store.ControlStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.Handle;

/** Updates the gauges of the event log, its views and its consumers. Thread-safe. */
public final class StoreGauges implements Runnable {
    private final ServerMetrics metrics;
    private final ControlStore store;
    private final IntSupplier eventStreams;
    private final LongSupplier slowestConsumer;
    private final String version;

    public StoreGauges(
            ServerMetrics metrics,
            ControlStore store,
            IntSupplier eventStreams,
            LongSupplier slowestConsumer,
            String version) {
        this.metrics = metrics;
        this.store = store;
        this.eventStreams = eventStreams;
        this.slowestConsumer = slowestConsumer;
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
            lags.add(Reading.of(Math.max(0, head - view.getValue()), view.getKey()));
        }
        metrics.set(Families.PROJECTION_LAG, lags);
        metrics.set(Families.CONSUMER_LAG, List.of(Reading.of(slowestConsumer.getAsLong(), "events")));
        metrics.set(Families.STREAMS_OPEN, List.of(Reading.of(eventStreams.getAsInt(), "events")));
        metrics.build(version, store.featureLevel());
        metrics.set(
                Families.SIDE_RECORDS,
                grouped("SELECT kind, count(*) FROM log.side_records GROUP BY kind ORDER BY kind", 1));
        metrics.set(
                Families.NODES,
                grouped(
                        "SELECT health, count(*) FROM nodes WHERE deleted_at IS NULL GROUP BY health ORDER BY health",
                        1));
        metrics.set(
                Families.INSTANCES,
                grouped(
                        "SELECT s.status, d.driver, count(*) FROM instances_status s JOIN instances_desired d ON d.id = s.id"
                                + " WHERE s.status <> 'stopped' GROUP BY s.status, d.driver ORDER BY s.status, d.driver",
                        2));
        backups();
    }

    /** storage.md §9. */
    private void backups() {
        String ended = "SELECT status, coalesce(reason_code, ''), count(*) FROM %s"
                + " WHERE status IN ('succeeded', 'failed') GROUP BY 1, 2 ORDER BY 1, 2";
        metrics.set(Families.BACKUPS, grouped(ended.formatted("backups"), 2));
        metrics.set(Families.RESTORES, grouped(ended.formatted("restores"), 2));
        String ages =
                "(SELECT extract(epoch FROM now() - coalesce(max(b.created_at), v.created_at)) AS age FROM volumes v"
                        + " LEFT JOIN backups b ON b.volume_id = v.id AND b.status = 'succeeded'"
                        + " WHERE v.deleted_at IS NULL AND v.backup_enabled GROUP BY v.id, v.created_at) ages";
        metrics.set(
                Families.BACKUP_STALE_VOLUMES, grouped("SELECT count(*) FROM " + ages + " WHERE age > 48 * 3600", 0));
        metrics.set(Families.BACKUP_AGE, grouped("SELECT coalesce(max(age), 0) FROM " + ages, 0));
        metrics.set(Families.BACKUP_DRILL_AGE, grouped("""
                SELECT coalesce(max(extract(epoch FROM now() - coalesce(drilled, backed_up))), 0) FROM (
                  SELECT min(b.created_at) AS backed_up,
                    (SELECT max(r.created_at) FROM restores r WHERE r.org_id = b.org_id AND r.status = 'succeeded'
                      AND r.new_volume_name = 'drill-' || split_part(r.id, '_', 2)) AS drilled
                  FROM backups b WHERE b.status = 'succeeded' GROUP BY b.org_id) orgs""", 0));
    }

    private void one(Families.Family family, long value) {
        metrics.set(family, List.of(Reading.of(value)));
    }

    /** @param labels how many columns come before the number */
    private List<Reading> grouped(String sql, int labels) {
        return store.read((Handle handle) -> handle.createQuery(sql)
                .map((row, context) -> {
                    String[] values = new String[labels];
                    for (int i = 0; i < labels; i++) {
                        values[i] = row.getString(i + 1);
                    }
                    return Reading.of(row.getLong(labels + 1), values);
                })
                .list());
    }
}
