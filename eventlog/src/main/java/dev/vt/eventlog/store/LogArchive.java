package dev.vt.eventlog.store;

import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.apply.EventRows;
import dev.vt.eventlog.apply.Lifecycle;
import dev.vt.eventlog.postgres.PostgresAddress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyManager;
import org.postgresql.copy.CopyOut;

/**
 * Exports and imports a consistent copy of the log and its replicated tables as one text stream. Views are not
 * included; they are rebuilt by replay. Blocks the caller's thread.
 *
 * <pre>
 * BLOCK name                         in a backup store: one line per {@link EventBlock}
 * COPY log.events (event_id, …)      a table and its columns
 * 1⇥2030-01-02 …                     its rows in key order, as PostgreSQL's COPY writes them
 * \.                                 the end of the rows
 * END
 * </pre>
 *
 * <p>An archive with blocks has only the events after them, and only the aggregates that are alive.
 */
public final class LogArchive {
    /**
     * A summary of an archive, or of the log restored from it.
     *
     * @param archivedTo the last event in the archive, which is after {@code lastEventId} if later events were not
     *     restored
     */
    public record Contents(long lastEventId, String chainHash, long events, long sideRecords, long archivedTo) {}

    /** Thrown if the target database is not empty. */
    public static final class NotEmptyException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NotEmptyException() {
            super("the database already contains a log");
        }
    }

    /** A table of the log, with its columns and its key. */
    record Table(String name, String columns, String order) {
        String header() {
            return "COPY log." + name + " (" + columns + ")";
        }
    }

    /** Continues a restore in its transaction. */
    @FunctionalInterface
    interface Continuation {
        void apply(Connection connection) throws SQLException, IOException;
    }

    static final Table EVENTS = new Table("events", EventRows.COLUMNS, "event_id");
    static final Table HEAD = new Table(
            "log_head", "one, applied_index, event_id, chain_hash, occurred_at, log_time, swept_at, epoch", "one");
    static final Table AGGREGATES = new Table(
            "aggregates",
            "aggregate_type, aggregate_id, seq, alive, org_id, project_id, app_id, env_id",
            "aggregate_id, aggregate_type");
    static final Table CLAIMS = new Table("claims", "scope, key, owner_type, owner_id", "scope, key");
    static final Table SIDE_RECORDS = new Table("side_records", "kind, key, version, content, expires_at", "kind, key");

    private static final List<Table> TABLES = List.of(
            EVENTS,
            HEAD,
            AGGREGATES,
            CLAIMS,
            SIDE_RECORDS,
            new Table("batch_answers", "batch_id, applied_index, log_time, answer", "batch_id"));

    static final String END_OF_ROWS = "\\.";
    static final String END = "END";
    private static final String BLOCK = "BLOCK ";
    private static final String NOT_CHECKSUMS = "kind <> '" + ViewChecksums.KIND + "'";
    private static final int MAX_LINE = 32 << 20;

    private LogArchive() {}

    /** Writes an archive from one database snapshot. The server may keep running. */
    public static Contents write(PostgresAddress from, OutputStream to) throws IOException {
        Optional<String> checksums = ViewChecksums.archiveRow(from);
        try (Connection connection = snapshot(from);
                Statement sql = connection.createStatement()) {
            write(connection, List.of(), checksums, to);
            return contents(sql, 0);
        } catch (SQLException e) {
            throw new EventStoreException("could not read the log for an archive", e);
        }
    }

    static Connection snapshot(PostgresAddress from) throws SQLException {
        Connection connection = open(from);
        connection.setAutoCommit(false);
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        connection.setReadOnly(true);
        return connection;
    }

    static void write(Connection snapshot, List<EventBlock> blocks, Optional<String> checksums, OutputStream to)
            throws SQLException, IOException {
        for (EventBlock block : blocks) {
            line(to, BLOCK + block.name());
        }
        Map<Table, String> conditions = Map.of(
                EVENTS,
                        blocks.isEmpty()
                                ? "TRUE"
                                : "event_id > " + blocks.getLast().last(),
                AGGREGATES, blocks.isEmpty() ? "TRUE" : "alive",
                SIDE_RECORDS, NOT_CHECKSUMS);
        for (Table table : TABLES) {
            line(to, table.header());
            if (table.equals(SIDE_RECORDS) && checksums.isPresent()) {
                line(to, checksums.get());
            }
            copyOut(snapshot, table, conditions.getOrDefault(table, "TRUE"), to);
        }
        line(to, END);
    }

    static void writeRows(Connection snapshot, Table table, String condition, OutputStream to)
            throws SQLException, IOException {
        line(to, table.header());
        copyOut(snapshot, table, condition, to);
    }

    private static void copyOut(Connection snapshot, Table table, String condition, OutputStream to)
            throws SQLException, IOException {
        CopyOut copy = copies(snapshot)
                .copyOut("COPY (SELECT " + table.columns() + " FROM log." + table.name() + " WHERE " + condition
                        + " ORDER BY " + table.order() + ") TO STDOUT");
        for (byte[] row = copy.readFromCopy(); row != null; row = copy.readFromCopy()) {
            to.write(row);
        }
        line(to, END_OF_ROWS);
    }

    static CopyManager copies(Connection connection) throws SQLException {
        return connection.unwrap(PGConnection.class).getCopyAPI();
    }

    /**
     * Restores an archive into an empty database, in one transaction.
     *
     * @param toEvent later events are omitted. The other tables reflect the time of the archive: claims of aggregates
     *     that are not alive at this event, stored results and idempotency records are deleted, but a claim that was
     *     released in between is not restored
     * @throws NotEmptyException if the database already has a log
     * @throws IOException if the stream is truncated or is not an archive
     */
    public static Contents read(PostgresAddress into, InputStream from, long toEvent) throws IOException {
        return read(into, from, EventBlock.Source.NONE, toEvent, connection -> {});
    }

    static Contents read(
            PostgresAddress into, InputStream from, EventBlock.Source blocks, long toEvent, Continuation then)
            throws IOException {
        Database.open(into, 1).close();
        try (Connection connection = open(into);
                Statement sql = connection.createStatement()) {
            connection.setAutoCommit(false);
            sql.execute("LOCK TABLE log.log_head IN ACCESS EXCLUSIVE MODE");
            if (number(
                            sql,
                            "SELECT (SELECT event_id FROM log.log_head) + (SELECT count(*) FROM log.events)"
                                    + " + (SELECT count(*) FROM log.side_records)")
                    > 0) {
                throw new NotEmptyException();
            }
            sql.execute("DELETE FROM log.log_head");
            boolean hasBlocks = readEvents(connection, from, blocks, toEvent);
            for (Table table : TABLES.subList(1, TABLES.size())) {
                readRows(connection, table, "log." + table.name(), from, toEvent);
            }
            expect(from, END);
            sql.execute("ANALYZE log.events");
            if (hasBlocks) {
                addEndedAggregates(sql);
            }
            then.apply(connection);
            long archivedTo = number(sql, "SELECT event_id FROM log.log_head");
            if (archivedTo > toEvent) {
                endWithTheEvents(connection, sql);
            }
            Contents contents = contents(sql, archivedTo);
            connection.commit();
            return contents;
        } catch (SQLException e) {
            throw new EventStoreException("could not restore the log from an archive", e);
        }
    }

    /** Returns whether the archive has blocks. */
    private static boolean readEvents(Connection connection, InputStream from, EventBlock.Source blocks, long toEvent)
            throws SQLException, IOException {
        String line = text(readLine(from));
        boolean hasBlocks = line.startsWith(BLOCK);
        for (; line.startsWith(BLOCK); line = text(readLine(from))) {
            EventBlock.read(connection, blocks, line.substring(BLOCK.length()), toEvent);
        }
        requireLine(line, EVENTS.header());
        copyIn(connection, EVENTS, "log.events", from, toEvent);
        return hasBlocks;
    }

    private static void addEndedAggregates(Statement sql) throws SQLException {
        sql.execute("""
                INSERT INTO log.aggregates (aggregate_type, aggregate_id, seq, alive, org_id, project_id, app_id, env_id)
                SELECT aggregate_type, aggregate_id,
                       (SELECT max(aggregate_seq) FROM log.events e WHERE e.aggregate_id = f.aggregate_id AND e.aggregate_type = f.aggregate_type),
                       false, org_id, project_id, app_id, env_id
                FROM log.events f WHERE aggregate_seq = 1 ON CONFLICT DO NOTHING""");
    }

    private static Connection open(PostgresAddress address) throws SQLException {
        Connection connection = address.dataSource().getConnection();
        try (Statement sql = connection.createStatement()) {
            sql.execute(
                    "SET TIME ZONE 'UTC'; SET DATESTYLE TO 'ISO'; SET bytea_output TO 'hex'; SET search_path TO log");
        }
        return connection;
    }

    static void expect(InputStream from, String line) throws IOException {
        requireLine(text(readLine(from)), line);
    }

    private static void requireLine(String found, String line) throws IOException {
        if (!line.equals(found)) {
            throw new IOException("the archive is truncated or out of order: expected " + line);
        }
    }

    /** Copies the rows of a table from the archive into {@code target}, which has the same columns. */
    static void readRows(Connection connection, Table table, String target, InputStream from, long toEvent)
            throws SQLException, IOException {
        expect(from, table.header());
        copyIn(connection, table, target, from, toEvent);
    }

    private static void copyIn(Connection connection, Table table, String target, InputStream from, long toEvent)
            throws SQLException, IOException {
        CopyIn copy = copies(connection).copyIn("COPY " + target + " (" + table.columns() + ") FROM STDIN");
        try {
            for (byte[] row = readLine(from); ; row = readLine(from)) {
                if (row == null) {
                    throw new IOException("the archive is truncated");
                }
                if (row.length == 2 && text(row).equals(END_OF_ROWS)) {
                    break;
                }
                if (table.equals(EVENTS) && eventId(row) > toEvent) {
                    continue;
                }
                copy.writeToCopy(row, 0, row.length);
                copy.writeToCopy(new byte[] {'\n'}, 0, 1);
            }
            copy.endCopy();
        } finally {
            if (copy.isActive()) {
                copy.cancelCopy();
            }
        }
    }

    private static long eventId(byte[] row) throws IOException {
        long id = 0;
        for (int i = 0; i < row.length && row[i] != '\t'; i++) {
            if (row[i] < '0' || row[i] > '9') {
                throw new IOException("the archive contains an invalid event row");
            }
            id = id * 10 + row[i] - '0';
        }
        return id;
    }

    /** Recomputes the head, the aggregates and the claims from the remaining events. */
    private static void endWithTheEvents(Connection connection, Statement sql) throws SQLException {
        sql.execute("""
                UPDATE log.log_head SET (event_id, chain_hash, occurred_at) =
                    (SELECT event_id, chain_hash, occurred_at FROM log.events ORDER BY event_id DESC LIMIT 1),
                  epoch = coalesce((SELECT (payload::json ->> 'epoch')::bigint FROM log.events
                    WHERE event_type = 'cluster.leader_changed' ORDER BY event_id DESC LIMIT 1), 0)
                WHERE EXISTS (SELECT 1 FROM log.events)""");
        sql.execute("DELETE FROM log.aggregates");
        writeAggregates(connection, aggregates(sql));
        sql.execute("""
                DELETE FROM log.claims c WHERE NOT EXISTS (SELECT 1 FROM log.aggregates a
                  WHERE a.aggregate_type = c.owner_type AND a.aggregate_id = c.owner_id AND a.alive)""");
        forgetAnswers(sql);
    }

    /** A stored result may refer to omitted events, so a retried request must be executed again. */
    static void forgetAnswers(Statement sql) throws SQLException {
        sql.execute("DELETE FROM log.batch_answers");
        sql.execute("DELETE FROM log.side_records WHERE kind = 'idempotency'");
    }

    private record Head(int seq, boolean alive, Owner owner) {}

    private static Map<AggregateKey, Head> aggregates(Statement sql) throws SQLException {
        Map<AggregateKey, Head> heads = new LinkedHashMap<>();
        sql.setFetchSize(1000);
        try (ResultSet rows = sql.executeQuery("SELECT " + EventRows.COLUMNS + " FROM log.events ORDER BY event_id")) {
            while (rows.next()) {
                StoredEvent event = EventRows.read(rows);
                Head before = heads.get(event.aggregate());
                heads.put(
                        event.aggregate(),
                        new Head(
                                event.aggregateSeq(),
                                Lifecycle.aliveAfter(before != null && before.alive(), event),
                                before == null ? event.owner() : before.owner()));
            }
        }
        return heads;
    }

    private static void writeAggregates(Connection connection, Map<AggregateKey, Head> heads) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO log.aggregates (aggregate_type,"
                + " aggregate_id, seq, alive, org_id, project_id, app_id, env_id) VALUES (?, ?, ?, ?, ?, ?, ?, ?)")) {
            for (Map.Entry<AggregateKey, Head> entry : heads.entrySet()) {
                Owner owner = entry.getValue().owner();
                insert.setString(1, entry.getKey().type());
                insert.setString(2, entry.getKey().id());
                insert.setInt(3, entry.getValue().seq());
                insert.setBoolean(4, entry.getValue().alive());
                insert.setString(5, owner.orgId());
                insert.setString(6, owner.projectId());
                insert.setString(7, owner.appId());
                insert.setString(8, owner.envId());
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    private static Contents contents(Statement sql, long archivedTo) throws SQLException {
        try (ResultSet row =
                sql.executeQuery("SELECT event_id, encode(chain_hash, 'hex'), (SELECT count(*) FROM log.events),"
                        + " (SELECT count(*) FROM log.side_records WHERE " + NOT_CHECKSUMS + ") FROM log.log_head")) {
            row.next();
            return new Contents(
                    row.getLong(1),
                    row.getString(2),
                    row.getLong(3),
                    row.getLong(4),
                    Math.max(archivedTo, row.getLong(1)));
        }
    }

    private static long number(Statement sql, String query) throws SQLException {
        try (ResultSet row = sql.executeQuery(query)) {
            row.next();
            return row.getLong(1);
        }
    }

    static void line(OutputStream to, String text) throws IOException {
        to.write((text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private static String text(byte @Nullable [] line) {
        return line == null ? "" : new String(line, StandardCharsets.UTF_8);
    }

    /** Returns the line without its terminator; null at the end of the stream. */
    private static byte @Nullable [] readLine(InputStream from) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream(512);
        for (int next = from.read(); next != '\n'; next = from.read()) {
            if (next < 0) {
                return out.size() == 0 ? null : out.toByteArray();
            }
            if (out.size() == MAX_LINE) {
                throw new IOException("a row of the archive is longer than " + MAX_LINE + " bytes");
            }
            out.write(next);
        }
        return out.toByteArray();
    }
}
