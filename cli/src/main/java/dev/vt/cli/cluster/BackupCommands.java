package dev.vt.cli.cluster;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonWriter;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.output.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt cluster backups}: manages the control plane backups that the servers store. */
final class BackupCommands {
    private BackupCommands() {}

    @Command(name = "status", description = "Show how far the continuous backup in the backup store is behind")
    static final class Status extends VtCommand {
        @Override
        protected int run(Session session) {
            Doc status = session.api().get("/v1/cluster/continuous-backup", "reading the backup status");
            if (session.globals().isJson()) {
                session.print("vt.continuous_backup/v1", "item", status);
            } else {
                lines(status).forEach(session.out()::println);
            }
            return 0;
        }

        private static List<String> lines(Doc status) {
            if (status.str("state").equals("off")) {
                return List.of("off: the cluster has no backup store", "fix: vt backups setup s3:https://HOST/BUCKET");
            }
            List<String> lines = new ArrayList<>();
            lines.add(status.str("state") + ": store " + status.str("store") + " is " + status.number("lag_seconds")
                    + " s behind, at event " + status.number("last_event_id") + " of "
                    + status.number("head_event_id"));
            if (!status.str("full_at").isEmpty()) {
                lines.add("full backup: " + Text.time(status.str("full_at")) + "; segments since: "
                        + status.number("segments") + "; last write: " + Text.time(status.str("stored_at")));
                lines.add("image blobs: " + status.number("blobs_queued") + " to upload, "
                        + status.number("blobs_unavailable") + " on no reachable server");
            }
            if (!status.str("error").isEmpty()) {
                lines.add("last error: " + status.str("error"));
            }
            return lines;
        }
    }

    @Command(name = "list", description = "List control plane backups and the server that stores each")
    static final class ListAll extends VtCommand {
        @Override
        protected int run(Session session) {
            List<Doc> items = session.api().list("/v1/cluster/backups", "listing backups");
            session.printList("cluster_backup", items, () -> {
                Table table = new Table("ID", "STATUS", "SERVER", "LAST_EVENT", "BYTES", "CREATED", "NOTE");
                items.forEach(item -> table.row(
                        item.str("id"),
                        item.str("status"),
                        item.str("server_id"),
                        item.str("last_event_id"),
                        item.str("size_bytes"),
                        Text.time(item.str("created_at")),
                        item.str("note")));
                table.print(session.out(), session.width());
            });
            return 0;
        }
    }

    @Command(name = "create", description = "Back up the control plane; the leader stores the file")
    static final class Create extends VtCommand {
        @Option(names = "--note", paramLabel = "TEXT", description = "Note to show in the backup list")
        private @Nullable String note;

        @Override
        protected int run(Session session) {
            Doc response = session.change(
                    "POST",
                    "/v1/cluster/backups",
                    note == null ? Map.of() : Map.of("note", note),
                    "requesting a control plane backup");
            new Receipt(
                            "requested a control plane backup",
                            "",
                            response,
                            session.idempotencyKey(),
                            List.of(new Receipt.Next("list", "vt cluster backups list")))
                    .print(session);
            return 0;
        }
    }

    @Command(name = "verify", description = "Verify a backup by replaying it separately on the server that stores it")
    @SuppressWarnings("NullAway.Init")
    static final class Verify extends VtCommand {
        @Parameters(paramLabel = "BACKUP", description = "Backup ID; see vt cluster backups list")
        private String id;

        @Override
        protected int run(Session session) {
            Doc result =
                    session.change("POST", "/v1/cluster/backups/" + id + "/verify", null, "verifying backup " + id);
            if (session.globals().isJson()) {
                session.print("vt.backup_verification/v1", "item", result);
            } else if (result.flag("clean")) {
                session.out()
                        .println("clean: last event " + result.str("last_event_id") + ", chain "
                                + result.str("chain_hash"));
            } else {
                session.out().print(JsonWriter.document(result));
            }
            return result.flag("clean") ? 0 : 9;
        }
    }
}
