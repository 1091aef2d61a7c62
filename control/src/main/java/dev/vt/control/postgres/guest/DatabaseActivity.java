package dev.vt.control.postgres.guest;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the primary of a database is doing. */
@Ref("DatabaseActivity")
public record DatabaseActivity(
        int connections,
        int maxConnections,

        @Doc("At most 100: first those that block others, then those that wait for a lock.")
        List<Session> sessions,

        @Doc("The ten with the most total time. Absent unless pg_stat_statements is loaded.") @Nullable
        List<Query> slowestQueries,

        List<Table> largestTables) {
    @Ref("DatabaseSession")
    public record Session(
            int pid,
            String role,
            String application,
            String state,

            @Doc("The age of its transaction, or how long it has been idle.")
            long seconds,

            @Doc("The sessions whose locks it waits for.") List<Integer> blockedBy,
            String query) {}

    @Ref("DatabaseQuery")
    public record Query(String query, long calls, long totalMs, long meanMs, long maxMs) {}

    @Ref("DatabaseTable")
    public record Table(
            String name,
            long estimatedRows,

            @Doc("With its indexes. While the table is locked, an estimate without them.")
            long sizeBytes) {}
}
