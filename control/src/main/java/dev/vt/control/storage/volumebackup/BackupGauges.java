package dev.vt.control.storage.volumebackup;

import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.cluster.metric.ServerMetrics.Reading;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.backuppolicy.PolicySettings;
import dev.vt.control.storage.backuppolicy.StoredPolicies;
import dev.vt.control.storage.volume.Volumes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** Publishes the outcomes and ages of volume backups and restores as metrics. Thread-safe. */
public final class BackupGauges implements Runnable {
    private static final Duration STALE_AFTER = Duration.ofDays(2);
    private static final String FINISHED = """
            SELECT status, coalesce(reason_code, ''), count(*) FROM %s
            WHERE status IN ('succeeded', 'failed') GROUP BY 1, 2 ORDER BY 1, 2""";
    private static final String DRILL_AGE = """
            SELECT coalesce(max(extract(epoch FROM now() - coalesce(drilled, backed_up))), 0) FROM (
                SELECT min(b.created_at) AS backed_up,
                    (SELECT max(r.created_at) FROM restores r WHERE r.org_id = b.org_id AND r.status = 'succeeded'
                        AND r.new_volume_name = 'drill-' || split_part(r.id, '_', 2)) AS drilled
                FROM backups b WHERE b.status = 'succeeded' GROUP BY b.org_id) orgs""";

    private final ServerMetrics metrics;
    private final StateReader state;

    public BackupGauges(ServerMetrics metrics, StateReader state) {
        this.metrics = metrics;
        this.state = state;
    }

    @Override
    public void run() {
        metrics.set(Families.BACKUPS, query(FINISHED.formatted("backups")));
        metrics.set(Families.RESTORES, query(FINISHED.formatted("restores")));
        metrics.set(Families.BACKUP_DRILL_AGE, query(DRILL_AGE));

        Map<String, Duration> ages = state.read(BackupGauges::ages);
        Function<String, PolicySettings> settings = new StoredPolicies(state).all();
        long stale = ages.entrySet().stream()
                .filter(age -> isStale(age.getValue(), settings.apply(age.getKey())))
                .count();
        long oldest =
                ages.values().stream().mapToLong(Duration::toSeconds).max().orElse(0);
        metrics.set(Families.BACKUP_STALE_VOLUMES, List.of(Reading.of(stale)));
        metrics.set(Families.BACKUP_AGE, List.of(Reading.of(oldest)));
    }

    private static boolean isStale(Duration age, PolicySettings own) {
        return age.compareTo(STALE_AFTER) > 0
                && age.toSeconds() > 2L * Objects.requireNonNullElse(own.everySeconds(), 0);
    }

    private List<Reading> query(String sql) {
        return state.read(handle -> Reading.query(handle, sql));
    }

    /** Returns, for each volume with backups enabled, the time since its last successful backup, or since its creation if it has none. */
    private static Map<String, Duration> ages(Handle handle) {
        Map<String, Instant> since = new HashMap<>(Volumes.createdAtOfBackupEnabled(handle));
        handle.createQuery("""
                        SELECT volume_id, max(created_at) AS created_at FROM backups
                        WHERE status = 'succeeded' GROUP BY volume_id""")
                .map((row, context) -> Map.entry(row.getString("volume_id"), AggregateRow.instant(row, "created_at")))
                .forEach(last -> since.replace(last.getKey(), last.getValue()));
        // The same clock as in DRILL_AGE.
        Instant now = handle.createQuery("SELECT now()")
                .map((row, context) -> AggregateRow.instant(row, "now"))
                .one();
        return since.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, last -> Duration.between(last.getValue(), now)));
    }
}
