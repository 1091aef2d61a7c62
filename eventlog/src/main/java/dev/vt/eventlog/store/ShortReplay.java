package dev.vt.eventlog.store;

import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * The events up to a given one, without those of {@linkplain Projection#obsoleteAggregates obsolete aggregates}.
 *
 * <p><b>Architecture Invariant:</b> views that were built from these events are used only if they match views that were built independently.
 */
final class ShortReplay implements Replay.Pages {
    /** A log with at most this many events is always replayed completely. */
    private static final int MAX_SHORT_LOG = 10_000;

    private final long[] eventIds;

    private ShortReplay(long[] eventIds) {
        this.eventIds = eventIds;
    }

    static boolean isLong(Handle handle) {
        return handle.select("SELECT event_id FROM log.events ORDER BY event_id OFFSET " + MAX_SHORT_LOG + " LIMIT 1")
                .mapTo(Long.class)
                .findOne()
                .isPresent();
    }

    /** Returns empty if no aggregate is obsolete. */
    static Optional<ShortReplay> upTo(Handle tx, List<Projection> core, long last) {
        String obsolete = core.stream()
                .flatMap(projection -> projection.obsoleteAggregates().stream())
                .map(query -> "(" + query + ")")
                .collect(Collectors.joining(" UNION ALL "));
        if (obsolete.isEmpty()) {
            return Optional.empty();
        }
        // The query reads the whole log, which has no statistics if it was just loaded.
        tx.execute(
                "SET LOCAL enable_seqscan = on; SET LOCAL enable_nestloop = off; SET LOCAL enable_mergejoin = off; SET LOCAL work_mem = '64MB'");
        long[] ids;
        try (Stream<Long> rows = tx
                .createQuery(
                        "WITH obsolete (id) AS MATERIALIZED (" + obsolete + ") SELECT event_id FROM log.events"
                                + " WHERE event_id <= :last AND EXISTS (SELECT FROM obsolete) AND NOT EXISTS (SELECT FROM obsolete WHERE id = aggregate_id)")
                .bind("last", last)
                .setFetchSize(10_000)
                .mapTo(Long.class)
                .stream()) {
            ids = rows.mapToLong(Long::longValue).sorted().toArray();
        }
        tx.execute(
                "SET LOCAL enable_seqscan = off; SET LOCAL enable_nestloop = DEFAULT; SET LOCAL enable_mergejoin = DEFAULT; SET LOCAL work_mem = DEFAULT");
        return ids.length == 0 ? Optional.empty() : Optional.of(new ShortReplay(ids));
    }

    int size() {
        return eventIds.length;
    }

    @Override
    public List<StoredEvent> after(Handle tx, long eventId, int limit) {
        int found = Arrays.binarySearch(eventIds, eventId);
        int from = found < 0 ? -found - 1 : found + 1;
        return EventCopy.withIds(tx, Arrays.copyOfRange(eventIds, from, Math.min(eventIds.length, from + limit)));
    }
}
