package dev.vt.cli.volume;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.rollout.StatusWait;
import dev.vt.cli.rollout.WaitOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that start asynchronous volume jobs: snapshots, backups, backup verifications and restores. */
final class VolumeJobCommands {
    private VolumeJobCommands() {}

    private static int printStarted(
            Session session, WaitOptions wait, String kind, String sentence, Doc response, Receipt.Next... more) {
        String id = response.str("receipt.ids." + kind);
        List<Receipt.Next> next = new ArrayList<>();
        next.add(new Receipt.Next("wait", "vt wait " + kind + " " + id + " --for succeeded"));
        next.addAll(List.of(more));
        return new StatusWait(kind + " " + id, session.target().orgPath() + "/" + kind + "s/" + id, "succeeded")
                .finish(
                        session,
                        wait,
                        new Receipt(sentence, session.target().label(), response, session.idempotencyKey(), next));
    }

    static int backUp(Session session, WaitOptions wait, String volume) {
        Doc response =
                session.change("POST", ofVolume(session, volume, "backups"), Map.of(), "backing up volume " + volume);
        return printStarted(session, wait, "backup", "started a backup of volume " + volume, response);
    }

    static int restore(Session session, WaitOptions wait, String backup, @Nullable String name, @Nullable String node) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("backup_id", backup);
        if (name != null) {
            body.put("new_volume_name", name);
        }
        if (node != null) {
            body.put("target_node_id", VolumeCommands.node(session, node));
        }
        Doc response = session.change(
                "POST", VolumeCli.RESTORE.collection().apply(session.target()), body, "restoring backup " + backup);
        String old = response.str("resource.source_volume_id");
        return printStarted(
                session,
                wait,
                "restore",
                "started restoring backup " + backup,
                response,
                new Receipt.Next(
                        "replace", "vt volumes replace " + old + " " + response.str("resource.new_volume_id")));
    }

    static String ofVolume(Session session, String volume, String collection) {
        Doc found = DescribeCommand.find(session, VolumeCli.VOLUME, volume);
        return session.target().orgPath() + "/volumes/" + found.str("id") + "/" + collection;
    }

    @Command(name = "create", description = "Take a snapshot of a volume; it is stored on the volume's node")
    @SuppressWarnings("NullAway.Init")
    static final class Snapshot extends VtCommand {
        @Option(names = "--volume", paramLabel = "VOLUME", required = true, description = "Volume name or ID")
        private String volume;

        @Option(names = "--note", paramLabel = "TEXT", description = "Note to store with the snapshot")
        private @Nullable String note;

        @Option(names = "--keep", description = "Keep the snapshot until it is deleted, instead of letting it expire")
        private boolean keep;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>();
            if (note != null) {
                body.put("note", note);
            }
            body.put("kept", keep);
            Doc response = session.change(
                    "POST", ofVolume(session, volume, "snapshots"), body, "taking a snapshot of volume " + volume);
            return printStarted(session, wait, "snapshot", "started a snapshot of volume " + volume, response);
        }
    }

    @Command(name = "create", description = "Back up a volume now")
    @SuppressWarnings("NullAway.Init")
    static final class Backup extends VtCommand {
        @Option(names = "--volume", paramLabel = "VOLUME", required = true, description = "Volume name or ID")
        private String volume;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            return backUp(session, wait, volume);
        }
    }

    @Command(name = "verify", description = "Test a backup: restore it, check all data, and discard the copy")
    @SuppressWarnings("NullAway.Init")
    static final class Verify extends VtCommand {
        @Parameters(paramLabel = "ID", description = "Backup ID")
        private String backup;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Doc response = session.change(
                    "POST",
                    VolumeCli.BACKUP.collection().apply(session.target()) + "/" + backup + "/verify",
                    Map.of(),
                    "verifying backup " + backup);
            return printStarted(session, wait, "restore", "started verifying backup " + backup, response);
        }
    }

    @Command(name = "create", description = "Restore a backup to a new volume; nothing is overwritten")
    @SuppressWarnings("NullAway.Init")
    static final class Restore extends VtCommand {
        @Option(names = "--backup", paramLabel = "ID", required = true, description = "ID of the backup to restore")
        private String backup;

        @Option(names = "--name", paramLabel = "NAME", description = "Name of the new volume")
        private @Nullable String name;

        @Option(names = "--node", paramLabel = "NODE", description = "Name or ID of the node to restore to")
        private @Nullable String node;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            return restore(session, wait, backup, name, node);
        }
    }
}
