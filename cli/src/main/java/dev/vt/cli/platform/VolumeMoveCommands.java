package dev.vt.cli.platform;

import static dev.vt.cli.platform.VolumeCommands.describe;
import static dev.vt.cli.platform.VolumeCommands.done;
import static dev.vt.cli.platform.VolumeCommands.find;
import static dev.vt.cli.platform.VolumeCommands.node;
import static dev.vt.cli.platform.VolumeCommands.path;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.Kind;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** How a volume comes to another node: {@code vt volumes move}, {@code vt volumes adopt}, {@code vt moves}. */
public final class VolumeMoveCommands {
    private VolumeMoveCommands() {}

    /** Moves a volume and its process to another node. */
    @Command(
            name = "move",
            description = "move a volume and its process to another node; the process is down while it happens")
    @SuppressWarnings("NullAway.Init")
    public static final class Move extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "name or id")
        private String id;

        @Option(names = "--to", paramLabel = "NODE", required = true, description = "name or id of the node")
        private String node;

        @Override
        protected int run(Session session) {
            Doc volume = find(session, id);
            String target = node(session, node);
            if (!volume.str("attachment.id").isEmpty()
                    && !volume.str("home_node_id").equals(target)) {
                if (!session.globals().isJson()) {
                    String process = volume.str("attachment.process_type");
                    session.err().println("note: process " + process + " will be down " + downtime(volume));
                }
                Confirm.typing(session, id, "move volume " + id);
            }
            Doc answer = session.change(
                    "POST", path(session, volume) + "/move", Map.of("target_node_id", target), "moving volume " + id);
            String move = answer.str("receipt.ids.move");
            return move.isEmpty()
                    ? done(session, "volume " + id + " is on " + node, answer, describe(volume.str("id")))
                    : done(
                            session,
                            "began to move volume " + id + " to " + node,
                            answer,
                            new Receipt.Next("wait", "vt wait move " + move + " --for succeeded"),
                            new Receipt.Next("cancel", "vt moves cancel " + move));
        }

        /** What changed since the last backup is stored, and all of it is restored, while the process is down. */
        private static String downtime(Doc volume) {
            String restore = volume.str("recovery.restore_seconds");
            String backup = volume.str("recovery.backup_seconds");
            return restore.isEmpty() || backup.isEmpty()
                    ? "for as long as a backup and a restore take; measure it with: vt backups verify"
                    : "for about " + (Long.parseLong(backup) + Long.parseLong(restore)) + " s (its last backup took "
                            + backup + " s, its last restore " + restore + " s)";
        }
    }

    /** Says where the disk of a lost node is now. */
    @Command(name = "adopt", description = "say that the disk of a lost node is in another node now, with this volume")
    @SuppressWarnings("NullAway.Init")
    public static final class Adopt extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "name or id")
        private String id;

        @Option(names = "--node", paramLabel = "NODE", required = true, description = "name or id of the node")
        private String node;

        @Option(
                names = "--pool",
                paramLabel = "POOL",
                description = "pool of that node; without it the one of the same name")
        private @Nullable String pool;

        @Override
        protected int run(Session session) {
            Doc volume = find(session, id);
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("node_id", node(session, node));
            if (pool != null) {
                body.put("pool", pool);
            }
            Doc answer = session.change("POST", path(session, volume) + "/adopt", body, "adopting volume " + id);
            return done(session, "volume " + id + " is on " + node + " now", answer, describe(volume.str("id")));
        }
    }

    /** Ends a move. */
    @Command(
            name = "cancel",
            description = "end a move before the new volume is in place; the process goes on as it was")
    @SuppressWarnings("NullAway.Init")
    public static final class CancelMove extends VtCommand {
        @Parameters(paramLabel = "ID", description = "id of the move")
        private String id;

        @Override
        protected int run(Session session) {
            Doc answer = session.change(
                    "POST",
                    Kind.MOVE.collection().apply(session.target()) + "/" + id + "/cancel",
                    Map.of(),
                    "cancelling move " + id);
            return done(session, "cancelled move " + id, answer, new Receipt.Next("list", "vt moves list"));
        }
    }
}
