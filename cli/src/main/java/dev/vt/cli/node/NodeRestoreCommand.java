package dev.vt.cli.node;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Text;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.rollout.FollowOptions;
import dev.vt.cli.rollout.Waiter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt nodes restore}: gives up a lost node, and restores what it had under the same names. */
@Command(
        name = "restore",
        description = "Delete a lost node, and restore its databases, volumes and VMs on other nodes")
@SuppressWarnings("NullAway.Init")
final class NodeRestoreCommand extends VtCommand {
    @Parameters(paramLabel = "NODE", description = "Name or ID of an offline or deleted node")
    private String nameOrId;

    @Option(names = "--no-wait", description = "Return as soon as the request is accepted")
    private boolean noWait;

    @Mixin
    private FollowOptions follow;

    private Doc latest;

    private record Machine(String id, String name, String health) {}

    private record Deleted(List<Machine> nodes) {}

    private record Status(boolean deleted, List<RestoredItem> items) {}

    @Override
    protected int run(Session session) {
        Machine node = find(session);
        Confirm.byTyping(
                session, node.name(), "delete node " + node.name() + " and replace its data with the newest backups");
        String path = "/v1/nodes/" + node.id() + "/restore";
        latest = session.change("POST", path, null, "restoring node " + node.name())
                .at("resource");
        int exitCode = noWait
                ? 0
                : Waiter.poll(session, follow, () -> observe(session, path))
                        .outcome()
                        .exitCode();
        List<RestoredItem> items = latest.as(Status.class).items();
        if (session.globals().isJson()) {
            session.print("vt.node_restore/v1", "item", latest);
        } else if (items.isEmpty()) {
            session.out().println("node " + Text.safe(node.name()) + " had no databases, volumes or VMs");
        } else {
            RestoredItem.print(items, session.shell().clock().instant(), session.out());
        }
        if (items.stream().anyMatch(item -> item.runs() || item.status().equals("failed"))) {
            session.note("to wait for the rest, and to retry what has failed: "
                    + session.hint("vt nodes restore " + node.id()));
        }
        return exitCode;
    }

    /** The machine that replaced a deleted node may have its name. */
    private Machine find(Session session) {
        Predicate<Machine> named =
                node -> node.id().equals(nameOrId) || node.name().equals(nameOrId);
        return session.api().list("/v1/nodes", "listing nodes").stream()
                .map(node -> node.as(Machine.class))
                .filter(named)
                .filter(node -> node.health().equals("offline"))
                .findFirst()
                .or(
                        () -> session
                                .api()
                                .get("/v1/cluster/deleted-nodes", "listing deleted nodes")
                                .as(Deleted.class)
                                .nodes()
                                .stream()
                                .filter(named)
                                .findFirst())
                .orElseGet(() ->
                        DescribeCommand.find(session, NodeCli.NODE, nameOrId).as(Machine.class));
    }

    private Waiter.Observation observe(Session session, String path) {
        latest = session.api().get(path, "reading the progress of the restore");
        Status status = latest.as(Status.class);
        Map<String, String> lines = new LinkedHashMap<>();
        status.items().forEach(item -> lines.put(Integer.toString(lines.size()), item.progress()));
        List<String> reasons = status.items().stream()
                .filter(item -> !item.succeeded())
                .map(RestoredItem::progress)
                .toList();
        boolean runs = !status.deleted() || status.items().stream().anyMatch(RestoredItem::runs);
        return new Waiter.Observation(
                runs ? null : reasons.isEmpty() ? Outcome.SUCCEEDED : Outcome.FAILED, reasons, lines, latest.members());
    }
}
