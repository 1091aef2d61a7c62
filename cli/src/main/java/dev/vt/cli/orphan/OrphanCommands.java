package dev.vt.cli.orphan;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt cluster orphans}. */
final class OrphanCommands {
    private static final String PATH = "/v1/orphans";
    private static final String SELECTOR = "Orphan ID, or the ID or name of the resource; see vt cluster orphans list";

    private OrphanCommands() {}

    private static Doc find(Session session, String wanted) {
        return Target.only(
                "orphan",
                wanted,
                session.api().list(PATH, "listing orphans").stream()
                        .filter(item -> List.of(item.str("id"), item.str("resource_id"), item.str("name"))
                                .contains(wanted))
                        .toList());
    }

    private static String label(Doc orphan) {
        return orphan.str("kind") + " " + orphan.str("resource_id");
    }

    @Command(
            name = "list",
            description = "List the VMs, instances, volumes and disks that the restored control plane does not expect")
    static final class ListAll extends VtCommand {
        @Override
        protected int run(Session session) {
            List<Doc> items = session.api().list(PATH, "listing orphans");
            session.printList("orphan", items, () -> {
                Table table = new Table("ID", "KIND", "RESOURCE", "NAME", "NODE", "REASON", "STATUS", "ADDRESS");
                items.forEach(item -> table.row(
                        item.str("id"),
                        item.str("kind"),
                        item.str("resource_id"),
                        item.str("name"),
                        item.str("node_id"),
                        item.str("reason"),
                        item.flag("deleting") ? "deleting" : item.str("status"),
                        item.str("address")));
                table.print(session);
            });
            return 0;
        }
    }

    @Command(name = "adopt", description = "Manage an orphan again, without restarting it")
    @SuppressWarnings("NullAway.Init")
    static final class Adopt extends VtCommand {
        @Parameters(paramLabel = "ORPHAN", description = SELECTOR)
        private String wanted;

        @Option(
                names = "--name",
                paramLabel = "NAME",
                description = "Name to give it; required for a volume, which joins the current org")
        private @Nullable String name;

        @Override
        protected int run(Session session) {
            Doc orphan = find(session, wanted);
            Map<String, Object> body = new LinkedHashMap<>();
            if (name != null) {
                body.put("name", name);
            }
            if (orphan.str("kind").equals("volume") && orphan.str("reason").equals("unknown")) {
                body.put("org_id", session.target().org().str("id"));
            }
            Doc response =
                    session.change("POST", PATH + "/" + orphan.str("id") + "/adopt", body, "adopting " + label(orphan));
            new Receipt(
                            "adopted " + label(orphan),
                            "",
                            response,
                            session.idempotencyKey(),
                            List.of(new Receipt.Next("list", "vt cluster orphans list")))
                    .print(session);
            return 0;
        }
    }

    @Command(name = "delete", description = "Stop an orphan and delete its data")
    @SuppressWarnings("NullAway.Init")
    static final class Delete extends VtCommand {
        @Parameters(paramLabel = "ORPHAN", description = SELECTOR)
        private String wanted;

        @Override
        protected int run(Session session) {
            Doc orphan = find(session, wanted);
            Confirm.byTyping(session, wanted, "delete " + label(orphan) + " and its data");
            Doc response = session.change("DELETE", PATH + "/" + orphan.str("id"), null, "deleting " + label(orphan));
            new Receipt(
                            "started deleting " + label(orphan),
                            "",
                            response,
                            session.idempotencyKey(),
                            List.of(new Receipt.Next("list", "vt cluster orphans list")))
                    .print(session);
            return 0;
        }
    }
}
