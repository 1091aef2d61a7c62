package dev.vt.testkit;

import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.store.EventStore;
import java.util.List;

/** Starts the event log of a test, in direct mode or on several servers. */
public interface LogSetup {
    /** One server on one database. */
    LogSetup DIRECT = DirectLog::new;

    /** Starts with empty databases. */
    Running start(ProjectionSet projections, EventSchemas schemas);

    /** A running log. Used by one thread, except for {@link #leader}. */
    interface Running extends AutoCloseable {
        /** Waits for a server that is the leader or has halted, and returns its store. */
        EventStore leader();

        /** Returns the stores of all running servers. */
        List<EventStore> stores();

        /** Returns the database of the {@link #leader}. */
        TestDatabase database();

        /** Restarts all servers with their data. */
        void reopen(ProjectionSet projections, EventSchemas schemas);

        @Override
        void close();
    }
}
