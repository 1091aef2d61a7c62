package dev.vt.control.cluster.membership;

import dev.vt.eventlog.Verification;
import java.util.List;
import java.util.OptionalLong;

/** The maintenance operations on the log and its views. They block until they finish. Thread-safe. */
public interface Maintenance {
    /**
     * The status of a view.
     *
     * @param lastEventId the last event applied to it
     */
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
     * Takes a Raft snapshot on this server and truncates the Raft log behind it.
     *
     * @return the index of the last entry in the snapshot; empty in direct mode, which has no Raft log
     */
    OptionalLong snapshot();
}
