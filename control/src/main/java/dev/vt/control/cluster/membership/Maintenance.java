package dev.vt.control.cluster.membership;

import dev.vt.eventlog.Verification;
import java.util.List;
import java.util.OptionalLong;

/** What an operator may do to the log's views. Blocks as long as it takes. Thread-safe. */
public interface Maintenance {
    /** @param lastEventId how far it is */
    record View(String name, boolean core, int codeVersion, long lastEventId, List<String> tables) {
        public View {
            tables = List.copyOf(tables);
        }
    }

    List<View> views();

    /** @throws IllegalArgumentException if there is no such view */
    void rebuild(String view);

    Verification verify();

    /**
     * Fixes the state and purges the Raft log behind it (V8), on this server.
     *
     * @return the index of the last entry in it; empty in direct mode, where there is no such log
     */
    OptionalLong snapshot();
}
