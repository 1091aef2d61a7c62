package dev.vt.eventlog.store;

import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.postgres.PostgresAddress;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Prepares a log that may have lost its last events for further use. Nodes, edges and clients may have seen the lost
 * events, and they ignore anything older than what they have seen. The next event, {@value #EVENT}, therefore gets an
 * id above any that can have existed. Cursors never move backwards, and a server that still has the lost events appears
 * outdated to everyone.
 */
public final class LogRecovery {
    /** The only event type that may follow a gap in the ids. */
    public static final String EVENT = "cluster.recovered";

    /** The minimum gap, which exceeds the number of events written between two backups. */
    private static final long MIN_GAP = 1_000_000;

    /** Ids resume at a multiple of this, so that the gap is easy to recognize. */
    private static final long ROUND = 10_000_000;

    private LogRecovery() {}

    /** Returns the id after which a recovered log continues, given the highest id known to have existed. */
    static long beyond(long eventId) {
        return ((eventId + MIN_GAP) / ROUND + 1) * ROUND;
    }

    static boolean mayJump(StoredEvent event, long after) {
        return event.type().equals(EVENT) && event.eventId() > after;
    }

    /**
     * Increments the recovery epoch, skips ids and resets the applied Raft position. No server may be using the
     * database. The caller must append {@value #EVENT} next.
     *
     * @param seen an event id that may have been seen although it is not in the log
     * @return the id of the last event in the log
     */
    public static long leaveGap(PostgresAddress address, long seen) {
        try (Connection connection = address.dataSource().getConnection();
                Statement sql = connection.createStatement()) {
            connection.setAutoCommit(false);
            long last;
            try (ResultSet row = sql.executeQuery("SELECT coalesce(max(event_id), 0) FROM log.events")) {
                row.next();
                last = row.getLong(1);
            }
            raiseEpoch(sql);
            sql.execute("UPDATE log.log_head SET raft_term = 0, raft_index = 0, event_id = "
                    + beyond(Math.max(seen, last)));
            connection.commit();
            return last;
        } catch (SQLException e) {
            throw new EventStoreException("could not leave a gap in the log's ids", e);
        }
    }

    /** Increments the recovery epoch, from which a client that saw a longer log can detect the recovery. */
    private static void raiseEpoch(Statement sql) throws SQLException {
        sql.execute("""
                INSERT INTO log.side_records (kind, key, version, content)
                SELECT 'recovery', 'epoch', 1, convert_to(json_build_object('last_event_id', event_id)::text, 'UTF8')
                FROM log.log_head
                ON CONFLICT (kind, key) DO UPDATE SET version = side_records.version + 1, content = excluded.content""");
    }
}
