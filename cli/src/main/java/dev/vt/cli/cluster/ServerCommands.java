package dev.vt.cli.cluster;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Commands that manage control plane servers: {@code vt cluster
 * promote|demote|remove|zone|snapshot|transfer-leadership} and {@code vt server status|leave}.
 */
final class ServerCommands {
    private static final List<Receipt.Next> NEXT = List.of(new Receipt.Next("look", "vt cluster servers"));

    private ServerCommands() {}

    /**
     * Promotes, demotes or removes a server. The API records the desired membership, and the Raft group converges to
     * it.
     */
    @Command(description = "Change a server's membership")
    @SuppressWarnings("NullAway.Init")
    static final class Change extends VtCommand {
        private final String action;

        @Parameters(paramLabel = "SERVER", description = "Server name or ID; see vt cluster servers")
        private String server;

        Change(String action) {
            this.action = action;
        }

        @Override
        public Optional<String> summary() {
            return Optional.of(
                    switch (action) {
                        case "promote" -> "Make a server a voter, if there are fewer voters than desired";
                        case "demote" -> "Make a server a non-voter that still replicates the log";
                        default -> "Permanently remove a server and revoke its certificate";
                    });
        }

        @Override
        protected int run(Session session) {
            Doc item = find(session, server);
            String name = item.str("name");
            String path = "/v1/servers/" + item.str("id");
            boolean remove = action.equals("remove");
            if (remove) {
                Confirm.byTyping(session, name, "remove server " + name);
            }
            Doc response = remove
                    ? session.change("DELETE", path, null, "removing server " + name)
                    : session.change("POST", path + "/" + action, null, action + " of server " + name);
            new Receipt(
                            (remove ? "removed" : action + "d") + " server " + name,
                            "",
                            response,
                            session.idempotencyKey(),
                            NEXT)
                    .print(session);
            return 0;
        }
    }

    @Command(name = "zone", description = "Set a server's zone; voters are spread across zones")
    @SuppressWarnings("NullAway.Init")
    static final class Zone extends VtCommand {
        @Parameters(index = "0", paramLabel = "SERVER", description = "Server name or ID; see vt cluster servers")
        private String server;

        @Parameters(index = "1", paramLabel = "ZONE", description = "Zone name, for example rack-1; '' clears it")
        private String zone;

        @Override
        protected int run(Session session) {
            Doc item = find(session, server);
            String name = item.str("name");
            Doc response = session.change(
                    "PATCH",
                    "/v1/servers/" + item.str("id"),
                    Map.of("zone", zone),
                    "setting the zone of server " + name);
            new Receipt("set the zone of server " + name, "", response, session.idempotencyKey(), NEXT).print(session);
            return 0;
        }
    }

    @Command(name = "transfer-leadership", description = "Transfer Raft leadership to another voter")
    @SuppressWarnings("NullAway.Init")
    static final class TransferLeadership extends VtCommand {
        @Parameters(
                paramLabel = "SERVER",
                arity = "0..1",
                description = "Server name or ID (default: the first other voter that is online)")
        private @Nullable String server;

        @Override
        protected int run(Session session) {
            Doc item = server != null ? find(session, server) : another(session);
            String name = item.str("name");
            Doc response = session.change(
                    "POST",
                    "/v1/servers/" + item.str("id") + "/transfer-leadership",
                    null,
                    "transferring leadership to server " + name);
            new Receipt("transferred leadership to server " + name, "", response, session.idempotencyKey(), NEXT)
                    .print(session);
            return 0;
        }

        private static Doc another(Session session) {
            String leader =
                    session.api().get("/v1/cluster", "reading the cluster").str("leader_id");
            return session.api().list("/v1/servers", "listing servers").stream()
                    .filter(item -> !item.str("id").equals(leader))
                    .filter(item -> item.str("member").equals("voter")
                            && item.str("state").equals("online"))
                    .findFirst()
                    .orElseThrow(() -> new CliException(CliError.of(
                            "server_not_voter",
                            5,
                            "server_not_voter",
                            "no other voter is online",
                            "vt cluster servers")));
        }
    }

    private static Doc find(Session session, String nameOrId) {
        return session.api().list("/v1/servers", "finding server " + nameOrId).stream()
                .filter(item ->
                        item.str("id").equals(nameOrId) || item.str("name").equals(nameOrId))
                .findFirst()
                .orElseThrow(() -> new CliException(CliError.of(
                        "not_found", 4, "not_found", "there is no server '" + nameOrId + "'", "vt cluster servers")));
    }

    @Command(name = "status", description = "Show the membership and state of the connected server")
    static final class Status extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc cluster = connected(session);
            Doc self = self(session, cluster);
            boolean leads = cluster.str("leader_id").equals(self.str("id"));
            Map<String, Object> item = new LinkedHashMap<>();
            List.of("id", "name", "version", "state").forEach(key -> item.put(key, self.str(key)));
            item.put("cluster", cluster.str("name"));
            item.put("mode", cluster.str("mode"));
            item.put("member", self.str("member"));
            item.put("voter_eligible", self.flag("voter_eligible"));
            item.put("leads", leads);
            item.put("leader_id", cluster.str("leader_id"));
            item.put("newest_event", cluster.number("head_event_id"));
            item.put("conditions", ClusterCommands.conditions(self));
            if (session.globals().isJson()) {
                session.print("vt.server_status/v1", "item", item);
            } else {
                item.forEach((name, value) -> session.out().println(name + ": " + value));
            }
            return 0;
        }
    }

    @Command(name = "snapshot", description = "Take a Raft snapshot on the connected server and truncate its Raft log")
    static final class Snapshot extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc self = self(session, connected(session));
            Doc taken = session.change(
                    "POST",
                    "/v1/servers/" + self.str("id") + "/snapshot",
                    null,
                    "taking a snapshot of server " + self.str("name"));
            if (session.globals().isJson()) {
                session.print("vt.server_snapshot/v1", "item", taken);
            } else {
                session.out()
                        .println("OK    took a snapshot of server " + self.str("name") + " at Raft entry "
                                + taken.str("raft_index"));
            }
            return 0;
        }
    }

    @Command(
            name = "leave",
            description = "Remove the connected server from the cluster: it transfers leadership, leaves and stops")
    static final class Leave extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc self = self(session, connected(session));
            String name = self.str("name");
            Confirm.byTyping(session, name, "remove server " + name + " from its cluster");
            Doc response = session.change(
                    "POST",
                    "/v1/servers/" + self.str("id") + "/leave",
                    null,
                    "removing server " + name + " from its cluster");
            new Receipt("server " + name + " is leaving the cluster", "", response, session.idempotencyKey(), List.of())
                    .print(session);
            return 0;
        }
    }

    private static Doc connected(Session session) {
        session.useOnlyConfiguredServers();
        return session.api().get("/v1/cluster", "reading the cluster");
    }

    private static Doc self(Session session, Doc cluster) {
        return session.api().get("/v1/servers/" + cluster.str("server_id"), "reading the server");
    }
}
