package dev.vt.control.fleet.node;

import dev.vt.control.framework.resource.Draft;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One kind of data that is lost with a node, and how it returns from its backups under the same id and name. Thread-safe. */
public interface NodeData {
    /** In the order in which restores start. */
    enum Kind {
        DATABASE,
        VOLUME,
        VM,
        DISK
    }

    /** Where the data is now. */
    enum State {
        LOST,
        RESTORING,
        PRESENT,
        DELETED
    }

    /** @param detail what a restore waits for, or why the last one failed */
    record Condition(State state, @Nullable String detail) {
        public static final Condition PRESENT = new Condition(State.PRESENT, null);
        public static final Condition DELETED = new Condition(State.DELETED, null);
    }

    Kind kind();

    /** Returns the names of what the node has, by id. */
    Map<String, String> on(String nodeId);

    /** Valid once the node is deleted. */
    Condition condition(String id);

    /** Adds the restore of the newest backup to the draft, and returns the time of its data; empty if there is no backup. */
    Optional<Instant> restore(Draft draft, String id);
}
