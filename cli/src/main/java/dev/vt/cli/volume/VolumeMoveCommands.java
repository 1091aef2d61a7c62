package dev.vt.cli.volume;

import static dev.vt.cli.volume.VolumeCommands.describe;
import static dev.vt.cli.volume.VolumeCommands.done;
import static dev.vt.cli.volume.VolumeCommands.find;
import static dev.vt.cli.volume.VolumeCommands.node;
import static dev.vt.cli.volume.VolumeCommands.path;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.rollout.StatusWait;
import dev.vt.cli.rollout.WaitOptions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Commands that relocate a volume to another node: {@code vt volumes move}, {@code vt volumes adopt} and {@code vt
 * moves cancel}.
 */
final class VolumeMoveCommands {
    private VolumeMoveCommands() {}

    @Command(
            name = "move",
            description = "Move a volume and its process to another node; the process is down during the move")
    @SuppressWarnings("NullAway.Init")
    static final class Move extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "Volume name or ID")
        private String id;

        @Option(
                names = "--to",
                paramLabel = "NODE",
                required = true,
                description = "Name or ID of the destination node")
        private String node;

        @Mixin
        private WaitOptions wait;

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
                Confirm.byTyping(session, id, "move volume " + id);
            }
            Doc response = session.change(
                    "POST", path(session, volume) + "/move", Map.of("target_node_id", target), "moving volume " + id);
            String move = response.str("receipt.ids.move");
            if (move.isEmpty()) {
                return done(session, "volume " + id + " is on " + node, response, describe(volume.str("id")));
            }
            Receipt receipt = new Receipt(
                    "started moving volume " + id + " to " + node,
                    session.target().label(),
                    response,
                    session.idempotencyKey(),
                    List.of(
                            new Receipt.Next("wait", "vt wait move " + move + " --for succeeded"),
                            new Receipt.Next("cancel", "vt volumes moves cancel " + move)));
            return new StatusWait("move " + move, session.target().orgPath() + "/moves/" + move, "succeeded")
                    .finish(session, wait, receipt);
        }

        /**
         * Estimates the downtime: a move takes an incremental backup and a full restore while the process is stopped.
         */
        private static String downtime(Doc volume) {
            String restore = volume.str("recovery.restore_seconds");
            String backup = volume.str("recovery.backup_seconds");
            return restore.isEmpty() || backup.isEmpty()
                    ? "for as long as a backup and a restore take; measure it with: vt volumes backups drill BACKUP"
                    : "for about " + (Long.parseLong(backup) + Long.parseLong(restore)) + " s (its last backup took "
                            + backup + " s, its last restore " + restore + " s)";
        }
    }

    @Command(
            name = "adopt",
            description = "Recover a volume after the disk of a lost node was installed in another node")
    @SuppressWarnings("NullAway.Init")
    static final class Adopt extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "Volume name or ID")
        private String id;

        @Option(
                names = "--node",
                paramLabel = "NODE",
                required = true,
                description = "Name or ID of the node that has the disk")
        private String node;

        @Option(
                names = "--pool",
                paramLabel = "POOL",
                description = "Storage pool on that node (default: the pool with the same name)")
        private @Nullable String pool;

        @Override
        protected int run(Session session) {
            Doc volume = find(session, id);
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("node_id", node(session, node));
            if (pool != null) {
                body.put("pool", pool);
            }
            Doc response = session.change("POST", path(session, volume) + "/adopt", body, "adopting volume " + id);
            return done(session, "volume " + id + " is on " + node + " now", response, describe(volume.str("id")));
        }
    }

    @Command(
            name = "cancel",
            description = "Cancel a move before it switches volumes; the process continues on its original node")
    @SuppressWarnings("NullAway.Init")
    static final class CancelMove extends VtCommand {
        @Parameters(paramLabel = "ID", description = "Move ID")
        private String id;

        @Override
        protected int run(Session session) {
            Doc response = session.change(
                    "POST",
                    VolumeCli.MOVE.collection().apply(session.target()) + "/" + id + "/cancel",
                    Map.of(),
                    "cancelling move " + id);
            return done(session, "cancelled move " + id, response, new Receipt.Next("list", "vt volumes moves list"));
        }
    }
}
