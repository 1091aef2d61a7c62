package dev.vt.eventlog.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.apply.EventRows;
import dev.vt.kernel.Json;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.UnableToExecuteStatementException;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOut;

/**
 * Reads pages of the log for a replay with binary COPY, which avoids result sets and textual numbers and times, and
 * parses payloads in place. It takes a third of the Java time of {@link StoredEvents#page}. Not thread-safe.
 *
 * @see <a href="https://www.postgresql.org/docs/current/sql-copy.html">COPY, "Binary Format"</a>
 */
final class EventCopy {
    /** PostgreSQL timestamps are microseconds since this instant. */
    private static final Instant EPOCH = Instant.parse("2000-01-01T00:00:00Z");

    private static final int SIGNATURE = 11;
    private static final int END = -1;

    /** One protocol message from the server, which ends with a row. */
    private final byte[] bytes;

    private final ByteBuffer row;

    private EventCopy(byte[] message) {
        this.bytes = message;
        this.row = ByteBuffer.wrap(message);
    }

    /** Returns the events after {@code after}, in order. */
    static List<StoredEvent> page(Handle tx, long after, int limit) {
        return select(tx, "event_id > " + after, limit);
    }

    static List<StoredEvent> withIds(Handle tx, long[] ids) {
        return select(tx, "event_id = ANY(ARRAY" + Arrays.toString(ids) + "::bigint[])", ids.length);
    }

    private static List<StoredEvent> select(Handle tx, String condition, int limit) {
        String sql = "COPY (SELECT " + EventRows.COLUMNS + " FROM log.events WHERE " + condition
                + " ORDER BY event_id LIMIT " + limit + ") TO STDOUT (FORMAT binary)";
        List<StoredEvent> events = new ArrayList<>(limit);
        try {
            CopyOut copy =
                    tx.getConnection().unwrap(PGConnection.class).getCopyAPI().copyOut(sql);
            try {
                boolean header = true;
                for (byte[] message = copy.readFromCopy(); message != null; message = copy.readFromCopy()) {
                    EventCopy rows = new EventCopy(message);
                    if (header) {
                        rows.header();
                        header = false;
                    }
                    if (rows.row.hasRemaining() && rows.row.getShort() != END) {
                        events.add(rows.event());
                    }
                }
            } finally {
                if (copy.isActive()) {
                    copy.cancelCopy();
                }
            }
        } catch (SQLException e) {
            throw new UnableToExecuteStatementException("cannot read the log [" + sql + "]", e, null);
        }
        return events;
    }

    /** Skips the signature, the flags and the length-prefixed header extension. */
    private void header() {
        row.position(SIGNATURE + Integer.BYTES);
        int extension = row.getInt();
        row.position(row.position() + extension);
    }

    private StoredEvent event() {
        return new StoredEvent(
                number(),
                EPOCH.plus(number(), ChronoUnit.MICROS),
                new AggregateKey(text(), text()),
                integer(),
                text(),
                integer(),
                new Actor(text(), text()),
                new Owner(optional(), optional(), optional(), optional()),
                text(),
                text(),
                integer(),
                optional(),
                optional(),
                optionalNumber(),
                payload(),
                hash());
    }

    private long number() {
        row.getInt();
        return row.getLong();
    }

    private int integer() {
        row.getInt();
        return row.getInt();
    }

    private @Nullable Long optionalNumber() {
        return row.getInt() < 0 ? null : row.getLong();
    }

    private String text() {
        return text(row.getInt());
    }

    private @Nullable String optional() {
        int length = row.getInt();
        return length < 0 ? null : text(length);
    }

    private String text(int length) {
        int start = skip(length);
        return new String(bytes, start, length, StandardCharsets.UTF_8);
    }

    private ObjectNode payload() {
        int length = row.getInt();
        int start = skip(length);
        return (ObjectNode) Json.parseStored(bytes, start, length);
    }

    private String hash() {
        int length = row.getInt();
        int start = skip(length);
        return HexFormat.of().formatHex(bytes, start, start + length);
    }

    private int skip(int length) {
        int start = row.position();
        row.position(start + length);
        return start;
    }
}
