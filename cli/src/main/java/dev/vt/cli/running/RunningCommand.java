package dev.vt.cli.running;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonWriter;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;

/** {@code vt running}: lists the unfinished work on all resources that the user may read. */
@Command(name = "running", description = "List running deploys, tasks, VM operations, moves, backups and site jobs")
final class RunningCommand extends VtCommand {
    record Response(List<Operation> items, int omitted, List<String> unreadable) {}

    record Operation(
            String id, String kind, String action, Resource target, String status, String detail, String createdAt) {}

    record Resource(String kind, String name, String org) {
        String label() {
            return (kind.replace('_', ' ') + " " + name).strip();
        }
    }

    @Override
    protected int run(Session session) {
        String path = session.target().filtered("/v1/running-operations");
        Doc body = session.api().get(path, "listing running operations");
        Response response = body.as(Response.class);
        if (session.globals().isJson()) {
            // The whole response, so that scripts can tell whether the list is complete.
            Map<String, Object> document = new TreeMap<>(body.members());
            document.put("schema", "vt.running_operation/v1");
            session.out().print(JsonWriter.document(document));
        } else if (session.globals().isIds()) {
            response.items().forEach(operation -> session.out().println(Text.safe(operation.id())));
        } else {
            print(session, response.items());
        }
        if (response.omitted() > 0) {
            session.err().println(response.omitted() + " more operations are not shown");
        }
        if (response.unreadable().isEmpty()) {
            return 0;
        }
        session.err()
                .println("the list is incomplete: the server could not read "
                        + Text.safe(String.join("; ", response.unreadable())) + ". Its log has the cause");
        return 1;
    }

    private static void print(Session session, List<Operation> operations) {
        Table table = new Table("ID", "KIND", "ACTION", "ORG", "TARGET", "STATUS", "CREATED", "DETAIL");
        for (Operation operation : operations) {
            table.row(
                    operation.id(),
                    operation.kind(),
                    operation.action(),
                    operation.target().org(),
                    operation.target().label(),
                    operation.status(),
                    Text.time(operation.createdAt()),
                    operation.detail());
        }
        table.print(session.out(), session.width());
    }
}
