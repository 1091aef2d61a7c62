package dev.vt.eventlog.store;

import dev.vt.eventlog.apply.EventRows;
import dev.vt.eventlog.postgres.PostgresAddress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;

/**
 * The events of one range of {@value #IDS} ids, which archives refer to instead of repeating them. Its name has the chain hash of its last event, so blocks
 * with the same name have the same content, whichever server or history they come from.
 *
 * @param after the last event of the previous block, or 0
 */
public record EventBlock(long after, long last, String chainHash) {
    public static final int IDS = 10_000;

    private static final String NEXT = """
            SELECT event_id, encode(chain_hash, 'hex') FROM log.events
            WHERE event_id <= (SELECT (min(event_id) + :ids - 1) / :ids * :ids FROM log.events WHERE event_id > :after)
            ORDER BY event_id DESC LIMIT 1""";

    /** Opens a block by its name. The reader closes it. */
    @FunctionalInterface
    public interface Source {
        Source NONE = name -> {
            throw new IOException("this archive is part of a backup store, and can only be restored from there");
        };

        InputStream open(String name) throws IOException;
    }

    /** Returns the blocks that a later event follows, in order. */
    public static List<EventBlock> completed(PostgresAddress database) {
        try (Handle handle = Jdbi.open(database.dataSource())) {
            long newest = handle.select("SELECT coalesce(max(event_id), 0) FROM log.events")
                    .mapTo(Long.class)
                    .one();
            List<EventBlock> blocks = new ArrayList<>();
            for (Optional<EventBlock> next = next(handle, 0);
                    next.isPresent() && next.get().last < newest;
                    next = next(handle, next.get().last)) {
                blocks.add(next.get());
            }
            return blocks;
        } catch (JdbiException e) {
            throw new EventStoreException("could not list the blocks of the log", e);
        }
    }

    private static Optional<EventBlock> next(Handle handle, long after) {
        return handle.createQuery(NEXT)
                .bind("ids", IDS)
                .bind("after", after)
                .map((row, context) -> new EventBlock(after, row.getLong(1), row.getString(2)))
                .findOne();
    }

    public String name() {
        return String.format(Locale.ROOT, "%018d-%018d-%s", after, last, chainHash);
    }

    /** Whether the events in this database are those that the name promises. */
    public boolean isIntactIn(PostgresAddress database) {
        try (Handle handle = Jdbi.open(database.dataSource())) {
            return ChainCheck.hashOf(handle, after, last).equals(chainHash);
        } catch (JdbiException e) {
            throw new EventStoreException("could not read a block of the log", e);
        }
    }

    /** Writes the name on one line, and then the rows as COPY writes them. */
    public void write(PostgresAddress from, OutputStream to) throws IOException {
        try (Connection snapshot = LogArchive.snapshot(from)) {
            LogArchive.line(to, name());
            LogArchive.copies(snapshot)
                    .copyOut(
                            "COPY (SELECT " + EventRows.COLUMNS + " FROM log.events WHERE event_id > " + after
                                    + " AND event_id <= " + last + " ORDER BY event_id) TO STDOUT",
                            to);
        } catch (SQLException e) {
            throw new EventStoreException("could not read a block of the log", e);
        }
    }

    static void read(Connection into, Source source, String name, long toEvent) throws SQLException, IOException {
        try (InputStream from = source.open(name)) {
            LogArchive.expect(from, name);
            LogArchive.copies(into)
                    .copyIn(LogArchive.EVENTS.header() + " FROM STDIN WHERE event_id <= " + toEvent, from);
        }
    }
}
