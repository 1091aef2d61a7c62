package dev.vt.eventlog.store;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.eventlog.apply.LogHead;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.kernel.Json;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.transaction.TransactionIsolationLevel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A checksum of every column of the core views as of one event, which a {@link ShortReplay} must reproduce. Unlike a {@link ViewDigest}, it stays
 * comparable when a version adds columns.
 *
 * @param columns by {@code table.column}
 */
record ViewChecksums(long eventId, String chainHash, Map<String, String> columns) {
    /** An archive has the checksums as a side record of this kind, which older versions ignore. Building the views deletes it. */
    static final String KIND = "view_checksums";

    private static final Logger log = LoggerFactory.getLogger(ViewChecksums.class);

    private record Column(String table, String name, boolean key) {}

    /** Returns the checksums of the live views or, in a restored database without views, those from the archive. */
    static Optional<ViewChecksums> find(Handle handle) {
        return handle.inTransaction(TransactionIsolationLevel.REPEATABLE_READ, tx -> {
            Database.holdViews(tx);
            List<String> tables = tx.select("SELECT unnest(tables) FROM log.checkpoints WHERE kind = 'core'")
                    .mapTo(String.class)
                    .list();
            Map<String, String> columns = compute(tx, Database.LIVE, tables);
            LogHead head = LogHead.read(tx);
            return columns.isEmpty()
                    ? archived(tx)
                    : Optional.of(new ViewChecksums(head.eventId(), head.chainHash(), columns));
        });
    }

    /** Empty also if the restore ended before their event. */
    private static Optional<ViewChecksums> archived(Handle tx) {
        return tx.select("SELECT content FROM log.side_records WHERE kind = ?", KIND)
                .map((row, context) -> parse(Json.parse(row.getBytes(1))))
                .findFirst()
                .filter(found -> ChainCheck.storedHash(tx, found.eventId).equals(found.chainHash));
    }

    private static ViewChecksums parse(JsonNode json) {
        Map<String, String> columns = new TreeMap<>();
        json.required("columns")
                .properties()
                .forEach(
                        column -> columns.put(column.getKey(), column.getValue().asText()));
        return new ViewChecksums(
                json.required("event_id").asLong(), json.required("chain_hash").asText(), columns);
    }

    /** Returns the side record for an archive as a row of COPY. Call it before the archive's snapshot, which then includes its event. */
    static Optional<String> archiveRow(PostgresAddress database) {
        try (Handle handle = Jdbi.open(database.dataSource())) {
            handle.execute(Database.session(Database.LIVE));
            return ShortReplay.isLong(handle) ? find(handle).map(ViewChecksums::row) : Optional.empty();
        } catch (JdbiException e) {
            log.warn("cannot read the views, so a restore of this backup will replay every event", e);
            return Optional.empty();
        }
    }

    private String row() {
        JsonNode json = Json.object()
                .put("event_id", eventId)
                .put("chain_hash", chainHash)
                .set("columns", Json.toTree(columns));
        return KIND + "\tcore\t1\t\\\\x" + HexFormat.of().formatHex(Json.bytes(json)) + "\t\\N";
    }

    /** Returns the columns that the tables in a schema lack or have other values in. */
    List<String> differences(Handle tx, String schema, List<String> tables) {
        Map<String, String> found = compute(tx, schema, tables);
        return columns.entrySet().stream()
                .filter(column -> !column.getValue().equals(found.get(column.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Map<String, String> compute(Handle tx, String schema, List<String> tables) {
        Map<String, String> sums = new TreeMap<>();
        tx.createQuery("""
                        SELECT quote_ident(relname), quote_ident(attname), coalesce(attnum = ANY(indkey), false)
                        FROM pg_class c JOIN pg_attribute ON attrelid = c.oid LEFT JOIN pg_index ON indrelid = c.oid AND indisprimary
                        WHERE relnamespace = to_regnamespace(:schema) AND relname = ANY(string_to_array(:tables, ',')) AND attnum > 0 AND NOT attisdropped
                        ORDER BY attname""")
                .bind("schema", schema)
                .bind("tables", String.join(",", tables))
                .map((row, context) -> new Column(row.getString(1), row.getString(2), row.getBoolean(3)))
                .collect(Collectors.groupingBy(Column::table))
                .forEach((table, columns) -> {
                    List<String> values = tx.select(query(schema + "." + table, columns))
                            .mapTo(String.class)
                            .list();
                    for (int i = 0; i < columns.size(); i++) {
                        sums.put(table + "." + columns.get(i).name(), values.get(i));
                    }
                });
        return sums;
    }

    /** Hashes each value together with the key of its row. */
    private static String query(String table, List<Column> columns) {
        String key = columns.stream()
                .filter(Column::key)
                .map(column -> column.name() + ", ")
                .collect(Collectors.joining());
        return columns.stream()
                .map(column -> "coalesce(sum(hashtextextended(ROW(" + key + column.name() + ")::text, 0)), 0)::text")
                .collect(Collectors.joining(", ", "SELECT unnest(ARRAY[", "]) FROM " + table));
    }
}
