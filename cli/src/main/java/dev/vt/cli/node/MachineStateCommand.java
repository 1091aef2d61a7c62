package dev.vt.cli.node;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.ResourceType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Drains, activates, disables or revokes a node or an edge, or fences a node. */
@Command(description = "Change the state of a node or an edge")
@SuppressWarnings("NullAway.Init")
class MachineStateCommand extends VtCommand {
    private final ResourceType type;
    private final String action;

    @Parameters(paramLabel = "ID", description = "Name or ID")
    private String id;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the event")
    private @Nullable String reason;

    @Option(
            names = "--force",
            description = "When draining a node, also stop instances with volumes and VMs that cannot move")
    private boolean force;

    @Override
    public Optional<String> summary() {
        return Optional.of(
                switch (action) {
                    case "drain" ->
                        type.singular().equals("node")
                                ? "Move the instances and VMs off a node, and place no new ones on it"
                                : "Drain " + type.withArticle()
                                        + ": it finishes its current work and accepts no new work";
                    case "activate" -> "Put " + type.withArticle() + " into service";
                    case "disable" -> "Take " + type.withArticle() + " out of service immediately";
                    case "fence" ->
                        "Confirm that an offline node runs nothing, so that its workloads can start elsewhere";
                    default -> "Permanently revoke the membership and certificate of " + type.withArticle();
                });
    }

    MachineStateCommand(ResourceType type, String action) {
        this.type = type;
        this.action = action;
    }

    @Override
    protected int run(Session session) {
        Doc item = DescribeCommand.find(session, type, id);
        String name = item.str("name");
        if (List.of("revoke", "disable", "fence").contains(action)) {
            Confirm.byTyping(session, name, action + " " + type.singular() + " " + name);
        }
        Map<String, Object> body = new LinkedHashMap<>();
        if (reason != null) {
            body.put("reason", reason);
        }
        if (force && !usesForce()) {
            session.note("--force has no effect here; only vt nodes drain uses it");
        } else if (force) {
            body.put("force", true);
        }
        Doc response = session.change(
                "POST",
                type.itemBase().apply(session.target()) + "/" + item.str("id") + "/" + action,
                body,
                action + " of " + type.singular() + " " + name);
        Receipt receipt = new Receipt(
                past() + " " + type.singular() + " " + name,
                "",
                response,
                session.idempotencyKey(),
                List.of(new Receipt.Next("describe", type.command() + " describe " + name)));
        return finish(session, item, receipt);
    }

    boolean usesForce() {
        return false;
    }

    /** Prints the receipt and returns the exit code. */
    int finish(Session session, Doc machine, Receipt receipt) {
        receipt.print(session);
        return 0;
    }

    private String past() {
        return switch (action) {
            case "drain" -> "started draining";
            case "fence" -> "fenced";
            case "activate" -> "activated";
            case "disable" -> "disabled";
            default -> "revoked";
        };
    }
}
