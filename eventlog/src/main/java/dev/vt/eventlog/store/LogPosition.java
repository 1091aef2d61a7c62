package dev.vt.eventlog.store;

import dev.vt.eventlog.apply.RoundTrip;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * The position of an entry in the Raft log. {@code log_head} stores that of the last applied entry, so that a restart
 * neither repeats nor loses one.
 *
 * @param index from 1; always that of an append, because Raft's internal entries are not applied
 */
public record LogPosition(long term, long index) {
    /** Empty if no Raft entry was ever applied. */
    public static Optional<LogPosition> read(Handle handle) {
        return handle.createQuery("SELECT raft_term, raft_index FROM log.log_head WHERE raft_index > 0")
                .map((row, context) -> new LogPosition(row.getLong(1), row.getLong(2)))
                .findOne();
    }

    void store(RoundTrip trip) {
        trip.update("UPDATE log.log_head SET raft_term = ?, raft_index = ?", term, index);
    }
}
