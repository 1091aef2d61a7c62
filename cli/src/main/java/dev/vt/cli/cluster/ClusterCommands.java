package dev.vt.cli.cluster;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonWriter;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code vt cluster}: shows the cluster's status and servers, and verifies and rebuilds the views of the event log. */
final class ClusterCommands {
    private ClusterCommands() {}

    @Command(name = "status", description = "Show the cluster's name, leader and latest event")
    static final class Status extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc cluster = session.api().get("/v1/cluster", "reading the cluster");
            if (session.globals().isJson()) {
                session.print("vt.cluster/v1", "item", cluster);
            } else {
                cluster.members().forEach((name, value) -> {
                    if (name.equals("conditions") && !cluster.list(name).isEmpty()) {
                        printConditions(session, cluster.list(name));
                    } else {
                        session.out()
                                .println(name + ": " + (value instanceof String text ? text : JsonWriter.line(value)));
                    }
                });
            }
            return 0;
        }

        private static void printConditions(Session session, List<Doc> conditions) {
            session.out().println("conditions:");
            for (Doc condition : conditions) {
                String server =
                        condition.members().containsKey("resource_id") ? "" : " (" + condition.str("server_id") + ")";
                session.out()
                        .println("  " + condition.str("code") + server + ": " + Text.safe(condition.str("detail")));
            }
        }
    }

    @Command(name = "views", description = "List the views built from the event log and the last event applied to each")
    static final class Views extends VtCommand {
        @Override
        protected int run(Session session) {
            List<Doc> items =
                    session.api().get("/v1/cluster/views", "listing views").list("items");
            session.printList("view", items, () -> {
                Table table = new Table("NAME", "KIND", "LAST_EVENT");
                items.forEach(item -> table.row(item.str("name"), item.str("kind"), item.str("last_event_id")));
                table.print(session.out(), session.width());
            });
            return 0;
        }
    }

    /** Returns the server's condition codes, comma-separated; empty if it is healthy. */
    static String conditions(Doc server) {
        return server.list("conditions").stream().map(one -> one.str("code")).collect(Collectors.joining(","));
    }

    @Command(name = "rebuild", description = "Drop a view and rebuild it from the event log")
    @SuppressWarnings("NullAway.Init")
    static final class Rebuild extends VtCommand {
        @Parameters(paramLabel = "VIEW", description = "View name; see vt cluster views")
        private String view;

        @Override
        protected int run(Session session) {
            Doc response = session.change("POST", "/v1/cluster/views/" + view + "/rebuild", null, "rebuilding " + view);
            if (session.globals().isJson()) {
                session.print("vt.view/v1", "item", response);
            } else {
                session.out().println("OK    rebuilt view " + view + " up to event " + response.str("last_event_id"));
            }
            return 0;
        }
    }

    @Command(name = "servers", description = "List the control plane servers")
    static final class Servers extends VtCommand {
        private record Located(String region) {}

        @Override
        protected int run(Session session) {
            List<Doc> items = session.api().list("/v1/servers", "listing servers");
            session.printList("server", items, () -> {
                Table table = new Table("ID", "NAME", "REGION", "MEMBER", "STATE", "VERSION", "ADDRESSES");
                items.forEach(item -> table.row(
                        item.str("id"),
                        item.str("name"),
                        item.as(Located.class).region(),
                        item.str("member"),
                        String.join(" ", item.str("state"), conditions(item)).strip(),
                        item.str("version"),
                        String.join(
                                " ",
                                item.list("addresses").stream()
                                        .map(address -> address.text().orElse(""))
                                        .toList())));
                table.withoutEmpty("REGION").print(session.out(), session.width());
            });
            return 0;
        }
    }

    @Command(
            name = "verify",
            description = "Replay the event log separately and compare the result with the live views")
    static final class Verify extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc response = session.change("POST", "/v1/cluster/verify", null, "verifying the log and its views");
            Doc result = response.get("resource").isNull() ? response : response.get("resource");
            if (session.globals().isJson()) {
                session.print("vt.verify/v1", "item", result);
            } else if (result.flag("clean")) {
                session.out()
                        .println("clean: last event " + result.str("head_event_id") + ", "
                                + result.get("digests").members().size() + " views, chain " + result.str("chain_hash"));
            } else {
                session.out().print(JsonWriter.document(result));
            }
            return result.flag("clean") ? 0 : 9;
        }
    }
}
