package dev.vt.eventlog;

import java.util.List;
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
