package dev.vt.eventlog;

import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Turns events into the rows of one or more tables. Views are never migrated: a new {@link #codeVersion} drops the
 * tables and replays the log.
 *
 * <p>Implementations use unqualified table names: the connection's search path selects the live schema, a shadow schema
 * or the scratch schema of {@code verify}. They must be deterministic, so they read only their own tables and those of
 * core projections registered earlier, and use no clock, random source, sequence or unordered iteration.
 */
public interface Projection {
    /** Stable name, snake case; the checkpoint's key. */
    String name();

    /** Must be increased whenever the tables or their content change. */
    int codeVersion();

    /** {@code CREATE TABLE} and {@code CREATE INDEX} statements, unqualified; text columns {@code COLLATE "C"}. */
    List<String> ddl();

    /** The tables of {@link #ddl()} with their key columns, for digests and for dropping. */
    List<ViewTable> tables();

    /** Whether {@link #apply} wants events of this type. */
    boolean handles(String eventType);

    /**
     * Applies an event inside the batch's transaction (core) or the follower's (derived). Must be idempotent by event
     * id. Writes whose result is not needed should use {@link ViewWrites}.
     */
    void apply(StoredEvent event, Handle tx);

    /**
     * For a core projection, a query of {@code log.events} for the ids of aggregates that a replay up to the event {@code :last} may omit. With or without
     * their events, <em>all</em> core views must have the same rows after that event.
     */
    default Optional<String> obsoleteAggregates() {
        return Optional.empty();
    }

    /** For a derived projection, whether a server with a long log may start before a missing view is filled, as after a restore. All its readers must then wait for it by name. */
    default boolean fillsInBackground() {
        return false;
    }

    /**
     * A table of a view.
     *
     * @param keyColumns in an order that makes rows unique and digests deterministic
     */
    record ViewTable(String name, List<String> keyColumns) {
        public ViewTable {
            keyColumns = List.copyOf(keyColumns);
        }
    }
}
