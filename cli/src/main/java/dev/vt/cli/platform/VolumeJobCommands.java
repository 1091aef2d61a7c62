package dev.vt.cli.platform;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt snapshots}, {@code vt backups}, {@code vt restores}: what is begun and goes on by itself. */
public final class VolumeJobCommands {
    private VolumeJobCommands() {}

    private static int begun(Session session, String kind, String sentence, Doc answer, Receipt.Next... more) {
        String id = answer.str("receipt.ids." + kind);
        List<Receipt.Next> next = new ArrayList<>();
        next.add(new Receipt.Next("wait", "vt wait " + kind + " " + id + " --for succeeded"));
        next.addAll(List.of(more));
        new Receipt(sentence, session.target().label(), answer, session.idempotencyKey(), next).print(session);
        return 0;
    }

    private static String ofVolume(Session session, String volume, String collection) {
        Doc found = DescribeCommand.find(session, Kind.VOLUME, volume);
        return session.target().orgPath() + "/volumes/" + found.str("id") + "/" + collection;
    }

    /** Makes a snapshot. */
    @Command(name = "create", description = "make a snapshot; it stays on the node of the volume")
    @SuppressWarnings("NullAway.Init")
    public static final class Snapshot extends VtCommand {
        @Option(names = "--volume", paramLabel = "VOLUME", required = true, description = "name or id")
        private String volume;

        @Option(names = "--note", paramLabel = "TEXT", description = "what it is for")
        private @Nullable String note;

        @Option(names = "--keep", description = "it does not expire by itself")
        private boolean keep;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>();
            if (note != null) {
                body.put("note", note);
            }
            body.put("kept", keep);
            Doc answer = session.change(
                    "POST", ofVolume(session, volume, "snapshots"), body, "making a snapshot of volume " + volume);
            return begun(session, "snapshot", "began a snapshot of volume " + volume, answer);
        }
    }

    /** Backs a volume up. */
    @Command(name = "create", description = "back a volume up now")
    @SuppressWarnings("NullAway.Init")
    public static final class Backup extends VtCommand {
        @Option(names = "--volume", paramLabel = "VOLUME", required = true, description = "name or id")
        private String volume;

        @Override
        protected int run(Session session) {
            Doc answer = session.change(
                    "POST", ofVolume(session, volume, "backups"), Map.of(), "backing up volume " + volume);
            return begun(session, "backup", "began a backup of volume " + volume, answer);
        }
    }

    /** Shows that a backup can be restored. */
    @Command(name = "verify", description = "restore a backup, check every byte, and free the space again")
    @SuppressWarnings("NullAway.Init")
    public static final class Verify extends VtCommand {
        @Parameters(paramLabel = "ID", description = "id of the backup")
        private String backup;

        @Override
        protected int run(Session session) {
            Doc answer = session.change(
                    "POST",
                    Kind.BACKUP.collection().apply(session.target()) + "/" + backup + "/verify",
                    Map.of(),
                    "verifying backup " + backup);
            return begun(session, "restore", "began to verify backup " + backup, answer);
        }
    }

    /** Makes a new volume of a backup. */
    @Command(name = "create", description = "restore a backup to a new volume; nothing is overwritten")
    @SuppressWarnings("NullAway.Init")
    public static final class Restore extends VtCommand {
        @Option(names = "--backup", paramLabel = "ID", required = true, description = "id of the backup")
        private String backup;

        @Option(names = "--name", paramLabel = "NAME", description = "of the new volume")
        private @Nullable String name;

        @Option(names = "--node", paramLabel = "NODE", description = "name or id of the node to restore to")
        private @Nullable String node;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("backup_id", backup);
            if (name != null) {
                body.put("new_volume_name", name);
            }
            if (node != null) {
                body.put("target_node_id", VolumeCommands.node(session, node));
            }
            Doc answer = session.change(
                    "POST", Kind.RESTORE.collection().apply(session.target()), body, "restoring backup " + backup);
            String old = answer.str("resource.source_volume_id");
            return begun(
                    session,
                    "restore",
                    "began to restore backup " + backup,
                    answer,
                    new Receipt.Next(
                            "replace", "vt volumes replace " + old + " " + answer.str("resource.new_volume_id")));
        }
    }
}
