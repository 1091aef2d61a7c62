package dev.vt.eventlog.store;

import dev.vt.eventlog.Actor;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.apply.Chain;
import dev.vt.eventlog.apply.EventRows;
import dev.vt.eventlog.apply.LogHead;
import dev.vt.kernel.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;

/**
 * Checks the integrity of the log: ids have no gaps except at recoveries, sequences have no gaps, and the hashes form a
 * chain that ends at the head. It does not parse payloads, so it can name the first bad row however that was corrupted.
 */
final class ChainCheck {
    private static final String PAGE =
            "SELECT " + EventRows.COLUMNS + " FROM log.events WHERE event_id > ? ORDER BY event_id LIMIT 1000";

    /** The maximum number of differences to report; later ones are usually consequences of the first. */
    private static final int SHOWN = 20;

    /**
     * An event and its unparsed payload.
     *
     * @param payload the stored text
     */
    private record Row(StoredEvent event, String payload) {}

    private final List<String> differences;
    private final Map<AggregateKey, Integer> sequences = new HashMap<>();
    private String hash = LogHead.EMPTY.chainHash();
    private long lastId;

    private ChainCheck(List<String> differences) {
        this.differences = differences;
    }

    /** Adds the problems to {@code differences}, in log order. */
    static void run(Handle tx, LogHead head, List<String> differences) {
        ChainCheck check = new ChainCheck(differences);
        List<Row> page;
        do {
            page = tx.createQuery(PAGE)
                    .bind(0, check.lastId)
                    .map((row, context) -> read(row))
                    .list();
            page.forEach(check::next);
        } while (!page.isEmpty() && differences.size() < SHOWN);
        if (differences.size() < SHOWN) {
            check.end(head, tx);
        }
    }

    /** Computes the chain hash of the event {@code last} from the stored hash of the event {@code after}. */
    static String hashOf(Handle handle, long after, long last) {
        return handle.inTransaction(tx -> {
            String start = usable(storedHash(tx, after));
            return tx.select(
                            "SELECT " + EventRows.COLUMNS
                                    + " FROM log.events WHERE event_id > ? AND event_id <= ? ORDER BY event_id",
                            after,
                            last)
                    .setFetchSize(1000)
                    .map((row, context) -> read(row))
                    .reduce(start, (hash, row) -> {
                        String next = Chain.next(hash, row.event(), row.payload());
                        // A wrong stored hash must also change the result.
                        return next.equals(row.event().chainHash()) ? next : LogHead.EMPTY.chainHash();
                    });
        });
    }

    /** Returns the hash of the empty log if there is no such event. */
    static String storedHash(Handle handle, long eventId) {
        return handle.select("SELECT encode(chain_hash, 'hex') FROM log.events WHERE event_id = ?", eventId)
                .mapTo(String.class)
                .findOne()
                .orElse(LogHead.EMPTY.chainHash());
    }

    private static Row read(ResultSet row) throws SQLException {
        long causation = row.getLong(19);
        Long causationId = row.wasNull() ? null : causation;
        StoredEvent event = new StoredEvent(
                row.getLong(1),
                row.getObject(2, OffsetDateTime.class).toInstant(),
                new AggregateKey(row.getString(3), row.getString(4)),
                row.getInt(5),
                row.getString(6),
                row.getInt(7),
                new Actor(row.getString(8), row.getString(9)),
                new Owner(row.getString(10), row.getString(11), row.getString(12), row.getString(13)),
                row.getString(14),
                row.getString(15),
                row.getInt(16),
                row.getString(17),
                row.getString(18),
                causationId,
                Json.object(),
                HexFormat.of().formatHex(row.getBytes(21)));
        return new Row(event, row.getString(20));
    }

    private void next(Row row) {
        StoredEvent event = row.event();
        if (event.eventId() != lastId + 1 && !LogRecovery.mayJump(event, lastId)) {
            differences.add("event " + event.eventId() + " follows " + lastId);
        }
        lastId = event.eventId();
        int expected = sequences.merge(event.aggregate(), 1, Integer::sum);
        hash = Chain.next(hash, event, row.payload());
        if (!hash.equals(event.chainHash())) {
            differences.add("event " + lastId + " breaks the hash chain");
            hash = usable(event.chainHash());
        } else if (event.aggregateSeq() != expected) {
            differences.add("event " + lastId + " has sequence " + event.aggregateSeq() + " and not " + expected);
        }
    }

    /** Continues from the stored hash, on which the next event was chained, if it still has the form of a hash. */
    private static String usable(String stored) {
        return stored.length() == LogHead.EMPTY.chainHash().length() ? stored : LogHead.EMPTY.chainHash();
    }

    private void end(LogHead head, Handle tx) {
        if (lastId != head.eventId() || !hash.equals(head.chainHash())) {
            differences.add("the log ends at event " + lastId + ", but its head is at " + head.eventId());
        }
        boolean allFound = tx.createQuery("SELECT aggregate_type, aggregate_id, seq FROM log.aggregates")
                .setFetchSize(1000)
                .map((row, context) ->
                        sequences.remove(new AggregateKey(row.getString(1), row.getString(2)), row.getInt(3)))
                .reduce(true, Boolean::logicalAnd);
        if (!allFound || !sequences.isEmpty()) {
            differences.add("the aggregate heads do not match their events");
        }
    }
}
