package dev.vt.distribution.setup;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.backup.recovery.ClusterAccess;
import dev.vt.backup.recovery.RecoveryFile;
import dev.vt.cli.node.RestoredItem;
import dev.vt.control.server.launcher.LocalApi;
import dev.vt.kernel.IoErrors;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Implements {@code vt setup --restore}: this machine replaces the machines of the lost servers. Every step can be repeated. */
final class RestoredMachine {
    private final Host host;
    private final SetupRole flags;
    private final boolean rehearsal;
    private final RecoveryFile file;
    private final ClusterAccess access;

    @JsonNaming(SnakeCaseStrategy.class)
    record Item(String kind, String name, String status, String dataTime, String detail) {
        RestoredItem shown() {
            return new RestoredItem(kind, name, status, dataTime, detail);
        }
    }

    /** @param awaitedNodes may still run, so their data was not restored */
    @JsonNaming(SnakeCaseStrategy.class)
    record Restored(@JsonUnwrapped Summary summary, List<Item> restored, List<String> awaitedNodes) implements Report {
        @Override
        public void print(PrintStream out) {
            summary.print(out);
            out.println();
            RestoredItem.print(restored.stream().map(Item::shown).toList(), Instant.now(), out);
            for (String node : awaitedNodes) {
                out.println("\nNode " + node
                        + " has not connected. If it still runs, put this machine's address into 'server' in its /etc/vt/agent.toml and edge.toml, and restart both. If it is lost:\n  vt nodes restore "
                        + node);
            }
            if (exitCode() != 0) {
                out.println("\nNot everything was restored. Repeat the command to retry what has failed.");
            }
        }

        @Override
        public int exitCode() {
            return restored.stream().map(Item::shown).allMatch(RestoredItem::succeeded) ? 0 : 1;
        }
    }

    RestoredMachine(Host host, SetupRole flags, Path path) throws SetupException {
        this.host = host;
        this.flags = flags;
        this.rehearsal = flags.backup.rehearse;
        try {
            this.file = RecoveryFile.read(path);
            this.access = ClusterAccess.fetch(file, Clock.systemUTC());
        } catch (IOException e) {
            throw new SetupException(
                    "cannot use the recovery file: " + IoErrors.describe(e),
                    "use the newest file that 'vt backups setup' wrote; if the store's credentials have changed, edit them in the file");
        }
    }

    Report run(DriverChoice choice) throws IOException, InterruptedException, SetupException {
        choice.check();
        RestoredServer.Marker restored = new RestoredServer(host, file, access, rehearsal).restore();
        String dataTime = Objects.requireNonNull(restored.dataTime());
        FirstMachine machine = new FirstMachine(host, flags);
        Operator operator = machine.operator();
        Summary summary = machine.run(choice, dataDir -> prepare(operator, dataDir, restored.serverUrls()));
        List<Item> items = new ArrayList<>(
                List.of(new Item("control plane", file.clusterId(), RestoredItem.RESTORED, dataTime, "")));
        List<JsonNode> replaced = replaced(operator);
        inheritLabels(operator, replaced);
        for (JsonNode node : replaced) {
            host.step("Restoring the data of node " + node.path("name").asText());
            operator.follow(
                    "nodes", "restore", node.path("id").asText(), "--yes", "--progress=plain", "--wait-timeout=24h");
            progress(operator, node)
                    .findPath("items")
                    .forEach(item -> items.add(new Item(
                            item.path("kind").asText(),
                            item.path("name").asText(),
                            item.path("status").asText(),
                            item.path("data_time").asText(""),
                            item.path("detail").asText(""))));
        }
        return new Restored(summary, items, recovery(operator).findPath("nodes").findValuesAsText("name"));
    }

    /** Deletes the lost nodes before this machine enrolls, because it may have the name or the address of one. */
    private void prepare(Operator operator, Path dataDir, List<String> lostServers)
            throws IOException, InterruptedException, SetupException {
        if (Members.isEnrolled(Service.AGENT)) {
            return;
        }

        operator.signIn(LocalApi.operatorToken(
                dataDir, Objects.requireNonNullElse(flags.email, access.operatorEmail()), Clock.systemUTC()));
        if (rehearsal) {
            operator.call("config", "set", "network.egress=none");
        }
        for (JsonNode node : operator.call("nodes", "list").findPath("items")) {
            if (rehearsal
                    || (hadServer(node, lostServers) && !node.path("connected").asBoolean())) {
                host.step("Replacing node " + node.path("name").asText());
                operator.call("nodes", "restore", node.path("id").asText(), "--no-wait");
                host.await(
                        Service.SERVER,
                        "the deletion of the lost node",
                        () -> progress(operator, node).findPath("deleted").asBoolean());
            }
        }
        for (JsonNode node : recovery(operator).findPath("nodes")) {
            if (node.path("state").asText().equals("waiting")) {
                operator.call(
                        "cluster", "recovery", "skip", node.path("node_id").asText());
            }
        }
        if (flags.region.isEmpty()) {
            flags.region = replaced(operator).stream()
                    .map(node -> node.path("region").asText())
                    .findFirst()
                    .orElse("");
        }
    }

    private static boolean hadServer(JsonNode node, List<String> serverUrls) {
        List<InetAddress> addresses = node.path("underlay")
                .valueStream()
                .map(address -> InetAddress.ofLiteral(address.asText()))
                .toList();
        return serverUrls.stream()
                .map(url -> URI.create(url).getHost())
                .filter(name -> name.matches("[0-9.]+|\\[.*"))
                .map(InetAddress::ofLiteral)
                .anyMatch(addresses::contains);
    }

    /** Returns the nodes that were deleted since the control plane was restored. */
    private static List<JsonNode> replaced(Operator operator) throws SetupException {
        JsonNode since = recovery(operator).findPath("restored_at");
        return operator.call("api", "GET", "/v1/cluster/deleted-nodes")
                .findPath("nodes")
                .valueStream()
                .filter(node -> since.isTextual()
                        && !Instant.parse(node.path("deleted_at").asText()).isBefore(Instant.parse(since.asText())))
                .toList();
    }

    /** Placement rules may require them. */
    private void inheritLabels(Operator operator, List<JsonNode> replaced) throws IOException, SetupException {
        Map<String, String> labels = new TreeMap<>();
        replaced.forEach(node ->
                node.path("labels").forEachEntry((key, value) -> labels.putIfAbsent(key, key + "=" + value.asText())));
        if (!labels.isEmpty()) {
            operator.call(Stream.concat(Stream.of("nodes", "label", flags.name()), labels.values().stream())
                    .toArray(String[]::new));
        }
    }

    private static JsonNode progress(Operator operator, JsonNode node) throws SetupException {
        return operator.call("api", "GET", "/v1/nodes/" + node.path("id").asText() + "/restore");
    }

    private static JsonNode recovery(Operator operator) throws SetupException {
        return operator.call("api", "GET", "/v1/cluster/recovery");
    }
}
