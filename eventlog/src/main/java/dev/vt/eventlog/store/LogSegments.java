package dev.vt.eventlog.store;

import static dev.vt.eventlog.store.LogArchive.AGGREGATES;
import static dev.vt.eventlog.store.LogArchive.CLAIMS;
import static dev.vt.eventlog.store.LogArchive.END;
import static dev.vt.eventlog.store.LogArchive.EVENTS;
import static dev.vt.eventlog.store.LogArchive.HEAD;
import static dev.vt.eventlog.store.LogArchive.SIDE_RECORDS;

import dev.vt.eventlog.apply.LogHead;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.store.LogArchive.Table;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.postgresql.copy.CopyOut;

/**
 * Extends a {@link LogArchive} incrementally. A segment has the events, and the changed and deleted claims and side records, between two
 * snapshots of one database. Stored answers to requests are left out. Blocks the caller's thread.
 */
public final class LogSegments {
    /** Side records of this kind are in no segment, so that writing one does not cause another segment. */
    public static final String UNTRACKED_KIND = "continuous_backup";

    private static final List<Table> COMPARED = List.of(CLAIMS, SIDE_RECORDS);

    private LogSegments() {}

    /** The state of the database that an archive or a segment reached. */
    public static final class Mark {
        private final LogHead head;

        /** The transaction that last wrote each row, by table and by key. Comparing it reads no content. */
        private final Map<Table, Map<String, Long>> writers;

        private Mark(LogHead head, Map<Table, Map<String, Long>> writers) {
            this.head = head;
            this.writers = writers;
        }

        public LogHead head() {
            return head;
        }

        /** Whether a segment from {@code earlier} to this mark would be empty. */
        public boolean hasSameContent(Mark earlier) {
            return head.eventId() == earlier.head.eventId() && writers.equals(earlier.writers);
        }

        private Map<String, Long> rows(Table table) {
            return writers.getOrDefault(table, Map.of());
        }
    }

    /** Opens a segment. The reader closes it. */
    @FunctionalInterface
    public interface Source {
        InputStream open() throws IOException;
    }

    /**
     * Writes a {@link LogArchive}.
     *
     * @param blocks the first blocks of this log, which the caller has stored
     */
    public static Mark writeArchive(PostgresAddress from, List<EventBlock> blocks, OutputStream to) throws IOException {
        Optional<String> checksums = ViewChecksums.archiveRow(from);
        try (Connection snapshot = LogArchive.snapshot(from)) {
            LogArchive.write(snapshot, blocks, checksums, to);
            return mark(snapshot);
        } catch (SQLException e) {
            throw new EventStoreException("could not read the log for an archive", e);
        }
    }

    /** Writes the changes since a mark of the same database. */
    public static Mark writeSegment(PostgresAddress from, Mark since, OutputStream to) throws IOException {
        try (Connection snapshot = LogArchive.snapshot(from)) {
            Mark now = mark(snapshot);
            String newEvents = "event_id > " + since.head.eventId();
            LogArchive.line(to, header(since.head));
            LogArchive.writeRows(snapshot, EVENTS, newEvents, to);
            LogArchive.writeRows(snapshot, HEAD, "TRUE", to);
            LogArchive.writeRows(
                    snapshot,
                    AGGREGATES,
                    "(aggregate_id, aggregate_type) IN (SELECT aggregate_id, aggregate_type FROM log.events WHERE "
                            + newEvents + ")",
                    to);
            for (Table table : COMPARED) {
                writeChanges(snapshot, table, since.rows(table), now.rows(table), to);
            }
            LogArchive.line(to, END);
            return now;
        } catch (SQLException e) {
            throw new EventStoreException("could not read the log for a segment", e);
        }
    }

    private static void writeChanges(
            Connection snapshot, Table table, Map<String, Long> before, Map<String, Long> after, OutputStream to)
            throws SQLException, IOException {
        String transactions = after.entrySet().stream()
                .filter(row -> !row.getValue().equals(before.get(row.getKey())))
                .map(row -> row.getValue().toString())
                .distinct()
                .collect(Collectors.joining(","));
        LogArchive.writeRows(
                snapshot,
                table,
                tracked(table) + " AND xmin::text::bigint = ANY('{" + transactions + "}'::bigint[])",
                to);
        LogArchive.line(to, deletions(table).header());
        for (String key : before.keySet()) {
            if (!after.containsKey(key)) {
                LogArchive.line(to, key);
            }
        }
        LogArchive.line(to, LogArchive.END_OF_ROWS);
    }

    private static String tracked(Table table) {
        return table.equals(SIDE_RECORDS) ? "kind NOT IN ('idempotency', '" + UNTRACKED_KIND + "')" : "TRUE";
    }

    private static Table deletions(Table table) {
        return new Table("deleted_" + table.name(), table.order(), table.order());
    }

    private static String header(LogHead after) {
        return "SEGMENT AFTER " + after.appliedIndex() + " " + after.eventId() + " " + after.chainHash();
    }

    private static Mark mark(Connection snapshot) throws SQLException {
        Map<Table, Map<String, Long>> writers = new HashMap<>();
        for (Table table : COMPARED) {
            Map<String, Long> rows = new HashMap<>();
            CopyOut copy = LogArchive.copies(snapshot)
                    .copyOut("COPY (SELECT " + table.order() + ", xmin FROM log." + table.name() + " WHERE "
                            + tracked(table) + ") TO STDOUT");
            for (byte[] row = copy.readFromCopy(); row != null; row = copy.readFromCopy()) {
                String line = new String(row, 0, row.length - 1, StandardCharsets.UTF_8);
                int last = line.lastIndexOf('\t');
                rows.put(line.substring(0, last), Long.parseLong(line.substring(last + 1)));
            }
            writers.put(table, rows);
        }
        return new Mark(LogHead.read(snapshot), writers);
    }

    /** Returns the size of the payloads of the events after an event. */
    public static long payloadBytesAfter(Handle handle, long eventId) {
        return handle.createQuery(
                        "SELECT coalesce(sum(octet_length(payload)), 0) FROM log.events WHERE event_id > :after")
                .bind("after", eventId)
                .mapTo(Long.class)
                .one();
    }

    /** Returns when the log was last restored. */
    public static Optional<Instant> lastRestore(Handle handle, String clusterId) {
        return handle.createQuery("""
                        WITH of_cluster AS MATERIALIZED (SELECT event_id, event_type, occurred_at FROM log.events WHERE aggregate_id = :cluster)
                        SELECT occurred_at FROM of_cluster WHERE event_type = :type ORDER BY event_id DESC LIMIT 1""")
                .bind("cluster", clusterId)
                .bind("type", LogRecovery.EVENT)
                .map((row, context) -> row.getObject(1, OffsetDateTime.class).toInstant())
                .findOne();
    }

    /**
     * Like {@link LogArchive#read}, and then applies segments in the same transaction.
     *
     * @throws IOException also if a segment does not continue the one before it
     */
    public static LogArchive.Contents read(
            PostgresAddress into, InputStream archive, EventBlock.Source blocks, List<Source> segments, long toEvent)
            throws IOException {
        return LogArchive.read(into, archive, blocks, toEvent, connection -> {
            try (Statement sql = connection.createStatement()) {
                for (Table table : List.of(HEAD, AGGREGATES, CLAIMS, SIDE_RECORDS)) {
                    sql.execute("CREATE TEMPORARY TABLE changed_" + table.name() + " ON COMMIT DROP AS SELECT "
                            + table.columns() + " FROM log." + table.name() + " WITH NO DATA");
                }
                for (Source segment : segments) {
                    try (InputStream from = segment.open()) {
                        apply(connection, sql, from, toEvent);
                    }
                }
                if (!segments.isEmpty()) {
                    LogArchive.forgetAnswers(sql);
                }
            }
        });
    }

    private static void apply(Connection connection, Statement sql, InputStream from, long toEvent)
            throws SQLException, IOException {
        LogArchive.expect(from, header(LogHead.read(connection)));
        LogArchive.readRows(connection, EVENTS, "log.events", from, toEvent);
        replaceRows(connection, sql, HEAD, from);
        replaceRows(connection, sql, AGGREGATES, from);
        for (Table table : COMPARED) {
            replaceRows(connection, sql, table, from);
            LogArchive.readRows(connection, deletions(table), "changed_" + table.name(), from, Long.MAX_VALUE);
            sql.execute(deleteChanged(table) + "; TRUNCATE changed_" + table.name());
        }
        LogArchive.expect(from, END);
    }

    private static void replaceRows(Connection connection, Statement sql, Table table, InputStream from)
            throws SQLException, IOException {
        String changed = "changed_" + table.name();
        LogArchive.readRows(connection, table, changed, from, Long.MAX_VALUE);
        sql.execute(deleteChanged(table) + "; INSERT INTO log." + table.name() + " (" + table.columns()
                + ") SELECT * FROM " + changed + "; TRUNCATE " + changed);
    }

    private static String deleteChanged(Table table) {
        return "DELETE FROM log." + table.name() + " WHERE (" + table.order() + ") IN (SELECT " + table.order()
                + " FROM changed_" + table.name() + ")";
    }
}
