package dev.vt.control.cluster.time;

import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Maintains the core view {@code cluster_clock}, and corrects future dates in the other core views when the log's time
 * is set back. Writing those is safe because core views are always rebuilt together.
 */
final class ClockProjection implements Projection {
    /** When something happened, or is tried next. Expiry dates do not match, because an earlier one would delete data. */
    private static final Pattern NOT_IN_FUTURE = Pattern.compile(
            ".*(ed_at|_since)|taken_at|first_ready_at|handled_until|retry_at|not_before|overlay_key_switch_at");

    /** The ends of periods, which move together with their starts. */
    private static final Map<String, String> STARTS = Map.of("deadline", "created_at", "cooldown_until", "released_at");

    private final List<ViewTable> others;

    ClockProjection(List<Projection> others) {
        this.others = others.stream().flatMap(view -> view.tables().stream()).toList();
    }

    @Override
    public String name() {
        return "cluster_clock";
    }

    @Override
    public int codeVersion() {
        return 1;
    }

    @Override
    public List<String> ddl() {
        return List.of("""
                CREATE TABLE cluster_clock (
                  id text COLLATE "C" PRIMARY KEY,
                  version integer NOT NULL,
                  hold_from timestamptz,
                  hold_until timestamptz,
                  rewound_ms bigint NOT NULL,
                  last_event_id bigint NOT NULL
                )""");
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(new ViewTable("cluster_clock", List.of("id")));
    }

    @Override
    public boolean handles(String eventType) {
        return ClockEvent.CODEC.knows(eventType);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        int changed = tx.execute("""
                INSERT INTO cluster_clock AS c VALUES (?, ?, NULL, NULL, 0, ?) ON CONFLICT (id) DO UPDATE
                SET version = excluded.version, hold_from = NULL, hold_until = NULL, last_event_id = excluded.last_event_id
                WHERE c.last_event_id < excluded.last_event_id""", event.aggregate().id(), event.aggregateSeq(), event.eventId());
        if (changed == 0) {
            return;
        }
        switch (ClockEvent.CODEC.parse(event)) {
            case ClockEvent.Jumped(Instant from, Instant until) ->
                ViewWrites.of(tx).add("UPDATE cluster_clock SET hold_from = ?, hold_until = ?", from, until);
            case ClockEvent.Confirmed() -> {}
            case ClockEvent.Rewound(Instant from) -> {
                tx.execute(
                        "UPDATE cluster_clock SET rewound_ms = rewound_ms + ?",
                        Duration.between(event.occurredAt(), from).toMillis());
                others.forEach(table -> rewind(tx, table.name(), event.occurredAt()));
            }
        }
    }

    private static void rewind(Handle tx, String table, Instant to) {
        List<String> columns = tx.select("""
                SELECT attname FROM pg_attribute
                WHERE attrelid = to_regclass(?) AND atttypid = to_regtype('timestamptz') ORDER BY attnum""", table).mapTo(String.class).list();
        Stream<String> ends = columns.stream()
                .filter(column -> STARTS.containsKey(column) && columns.contains(STARTS.get(column)))
                // In seconds, because the length of a day depends on the session's time zone.
                .map(column ->
                        "%1$s = CAST(:to AS timestamptz) + make_interval(secs => date_part('epoch', %1$s - %2$s)) WHERE %2$s > :to"
                                .formatted(column, STARTS.get(column)));
        Stream<String> dates = columns.stream()
                .filter(NOT_IN_FUTURE.asMatchPredicate())
                .map(column -> "%1$s = :to WHERE %1$s > :to".formatted(column));
        Stream.concat(ends, dates)
                .forEachOrdered(change -> tx.createUpdate("UPDATE " + table + " SET " + change)
                        .bind("to", to.atOffset(ZoneOffset.UTC))
                        .execute());
    }
}
