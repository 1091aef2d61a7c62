package dev.vt.cli.postgres;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** {@code vt postgres activity}. */
@Command(name = "activity", description = "Show the connections, lock waits, slowest queries and largest tables")
final class ActivityCommand extends DatabaseCommand {
    private record Activity(
            int connections,
            int maxConnections,
            List<Client> sessions,
            @Nullable List<Statement> slowestQueries,
            List<Relation> largestTables) {}

    private record Client(
            int pid, String application, String state, long seconds, List<Integer> blockedBy, String query) {}

    private record Statement(String query, long calls, long totalMs, long meanMs, long maxMs) {}

    private record Relation(String name, long estimatedRows, long sizeBytes) {}

    @Override
    protected int run(Session session) {
        Database database = database(session);
        Doc item = session.api().get(database.path(session) + "/activity", "querying database " + database.name());
        if (session.globals().isJson()) {
            session.print("vt.database_activity/v1", "item", item);
            return 0;
        }
        Activity activity = item.as(Activity.class);
        Table clients = new Table("PID", "APPLICATION", "STATE", "FOR", "BLOCKED BY", "QUERY");
        activity.sessions()
                .forEach(each -> clients.row(
                        Integer.toString(each.pid()),
                        each.application(),
                        each.state(),
                        each.seconds() + "s",
                        each.blockedBy().stream().map(String::valueOf).collect(Collectors.joining(",")),
                        each.query()));
        print(session, "connections (" + activity.connections() + " of " + activity.maxConnections() + ")", clients);

        if (activity.slowestQueries() == null) {
            session.note("the slowest queries are unknown; enable them with: "
                    + session.hint("vt postgres configure " + database.name()
                            + " shared_preload_libraries=pg_stat_statements"));
        } else {
            Table queries = new Table("TOTAL", "CALLS", "MEAN", "MAX", "QUERY");
            activity.slowestQueries()
                    .forEach(each -> queries.row(
                            each.totalMs() + "ms",
                            Long.toString(each.calls()),
                            each.meanMs() + "ms",
                            each.maxMs() + "ms",
                            each.query()));
            print(session, "slowest queries", queries);
        }

        Table tables = new Table("TABLE", "SIZE", "ESTIMATED ROWS");
        activity.largestTables()
                .forEach(each -> tables.row(
                        each.name(), Text.roundedSize(each.sizeBytes()), Long.toString(each.estimatedRows())));
        print(session, "largest tables", tables);
        return 0;
    }

    private static void print(Session session, String title, Table table) {
        session.out().println(title);
        table.print(session.out(), "  ", session.width());
    }
}
