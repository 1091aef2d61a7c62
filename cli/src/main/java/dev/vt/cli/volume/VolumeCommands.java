package dev.vt.cli.volume;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.node.NodeCli;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.rollout.EnvWait;
import dev.vt.cli.rollout.StatusWait;
import dev.vt.cli.rollout.WaitOptions;
import dev.vt.manifest.Sizes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt volumes}: creates, changes, attaches and deletes persistent volumes. */
public final class VolumeCommands {
    private VolumeCommands() {}

    static Doc find(Session session, String nameOrId) {
        return DescribeCommand.find(session, VolumeCli.VOLUME, nameOrId);
    }

    static String path(Session session, Doc volume) {
        return session.target().orgPath() + "/volumes/" + volume.str("id");
    }

    /** Resolves a node name to its ID. Only operators may look up nodes, so an ID is returned without a lookup. */
    static String node(Session session, String nameOrId) {
        return nameOrId.startsWith("node_")
                ? nameOrId
                : DescribeCommand.find(session, NodeCli.NODE, nameOrId).str("id");
    }

    /** Parses a size such as {@code 20Gi} or {@code 1536Mi}. */
    public static long bytes(String text) {
        try {
            return Sizes.bytes(text);
        } catch (IllegalArgumentException e) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "--size must be a number followed by a unit, got '" + text + "'",
                    "use a size such as 20Gi or 1536Mi"));
        }
    }

    static int done(Session session, String sentence, Doc response, Receipt.Next... next) {
        receipt(session, sentence, response, next).print(session);
        return 0;
    }

    static Receipt receipt(Session session, String sentence, Doc response, Receipt.Next... next) {
        return new Receipt(sentence, session.target().label(), response, session.idempotencyKey(), List.of(next));
    }

    private static StatusWait available(Session session, String name, String id) {
        return new StatusWait("volume " + name, session.target().orgPath() + "/volumes/" + id, "available");
    }

    static Receipt.Next describe(String volume) {
        return new Receipt.Next("describe", "vt volumes describe " + volume);
    }

    @Command(name = "create", description = "Create an empty volume, and optionally attach it to a process")
    @SuppressWarnings("NullAway.Init")
    public static final class Create extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Volume name, unique in the org")
        private String name;

        @Option(
                names = "--size",
                paramLabel = "SIZE",
                required = true,
                description = "Volume size, at least 1Gi; for example 20Gi")
        private String size;

        @Option(
                names = "--process",
                paramLabel = "TYPE",
                description = "Process type to attach the volume to; requires --path")
        private @Nullable String process;

        @Option(names = "--path", paramLabel = "PATH", description = "Mount path, for example /data")
        private @Nullable String mountPath;

        @Option(names = "--read-only", description = "Mount the volume read-only")
        private boolean readOnly;

        @Option(names = "--pool", paramLabel = "POOL", description = "Storage pool (default: the node's default pool)")
        private @Nullable String pool;

        @Option(
                names = "--region",
                paramLabel = "NAME",
                description = "Region (default: that of the process, or else the cluster's default)")
        private @Nullable String region;

        @Option(names = "--no-backup", description = "Disable daily backups")
        private boolean noBackup;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("name", name);
            body.put("size_bytes", bytes(size));
            body.put("backup_enabled", !noBackup);
            if (region != null) {
                body.put("region", region);
            }
            if (pool != null) {
                body.put("pool", pool);
            }
            if ((process == null) != (mountPath == null)) {
                throw usage("--process and --path must be used together");
            }
            if (process != null && mountPath != null) {
                body.put("env_id", session.target().env().str("id"));
                body.put("process_type", process);
                body.put("mount_path", mountPath);
                body.put("read_only", readOnly);
            }
            Doc response = session.change(
                    "POST", VolumeCli.VOLUME.collection().apply(session.target()), body, "creating volume " + name);
            String id = response.str("resource.id");
            Receipt receipt = receipt(session, "created volume " + name, response, describe(id));
            return process == null
                    ? available(session, name, id).finish(session, wait, receipt)
                    : EnvWait.finish(session, wait, receipt);
        }
    }

    @Command(name = "update", description = "Rename a volume, or enable or disable its backups")
    @SuppressWarnings("NullAway.Init")
    public static final class Update extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "Volume name or ID")
        private String id;

        @Option(names = "--name", paramLabel = "NAME", description = "New name")
        private @Nullable String name;

        @Option(
                names = "--backup",
                paramLabel = "BOOL",
                arity = "1",
                description = "Enable daily backups: true or false")
        private @Nullable Boolean backup;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>();
            if (name != null) {
                body.put("name", name);
            }
            if (backup != null) {
                body.put("backup_enabled", backup);
            }
            if (body.isEmpty()) {
                throw usage("nothing to change: specify --name or --backup");
            }
            Doc volume = find(session, id);
            Doc response = session.change("PATCH", path(session, volume), body, "changing volume " + id);
            return done(session, "updated volume " + id, response, describe(volume.str("id")));
        }
    }

    @Command(name = "delete", description = "Delete a detached volume; its data is retained for 72 hours")
    @SuppressWarnings("NullAway.Init")
    public static final class Delete extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "Volume name or ID")
        private String id;

        @Option(
                names = "--with-backups",
                description = "Delete the data and backups immediately; this cannot be undone")
        private boolean withBackups;

        @Override
        protected int run(Session session) {
            Doc volume = find(session, id);
            String name = volume.str("name");
            Confirm.byTyping(session, name, "delete volume " + name + (withBackups ? " permanently" : ""));
            Doc response = session.change(
                    "DELETE",
                    path(session, volume) + (withBackups ? "?with_backups=true" : ""),
                    null,
                    "deleting volume " + name);
            return withBackups
                    ? done(session, "deleted volume " + name + " permanently", response)
                    : done(
                            session,
                            "deleted volume " + name,
                            response,
                            new Receipt.Next("undelete", "vt volumes undelete " + volume.str("id")));
        }
    }

    @Command(name = "undelete", description = "Recover a deleted volume while its data is still retained")
    @SuppressWarnings("NullAway.Init")
    public static final class Undelete extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "ID or name of the deleted volume")
        private String id;

        @Override
        protected int run(Session session) {
            Doc volume = deleted(session);
            Doc response =
                    session.change("POST", path(session, volume) + "/undelete", Map.of(), "undeleting volume " + id);
            return done(session, "undeleted volume " + id, response, describe(volume.str("id")));
        }

        private Doc deleted(Session session) {
            if (Target.isId(id)) {
                return find(session, id);
            }
            String collection = VolumeCli.VOLUME.collection().apply(session.target()) + "?include_deleted=true";
            return Target.only(
                    "volume",
                    id,
                    session.api().list(collection, "finding volume " + id).stream()
                            .filter(volume -> volume.str("name").equals(id)
                                    && volume.str("status").equals("deleting"))
                            .toList());
        }
    }

    @Command(name = "attach", description = "Attach a volume to a process; its instance is replaced in place")
    @SuppressWarnings("NullAway.Init")
    public static final class Attach extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "Volume name or ID")
        private String id;

        @Option(
                names = "--process",
                paramLabel = "TYPE",
                required = true,
                description = "Process type to attach the volume to")
        private String process;

        @Option(names = "--path", paramLabel = "PATH", required = true, description = "Mount path, for example /data")
        private String mountPath;

        @Option(names = "--read-only", description = "Mount the volume read-only")
        private boolean readOnly;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            String env = session.target().envPath();
            Doc volume = DescribeCommand.findSource(session, VolumeCli.VOLUME, id);
            Doc response = session.change(
                    "POST",
                    env + "/attachments",
                    Map.of(
                            "volume_id", volume.str("id"),
                            "process_type", process,
                            "mount_path", mountPath,
                            "read_only", readOnly),
                    "attaching volume " + id);
            return EnvWait.finish(
                    session,
                    wait,
                    new Receipt(
                            "attached volume " + id + " to " + process + ":" + mountPath,
                            session.target().label(),
                            response,
                            session.idempotencyKey(),
                            List.of(new Receipt.Next(
                                    "status",
                                    "vt status --env " + session.target().env().str("name")))));
        }
    }

    private static String attachment(Session session, String volumeOrAttachment) {
        if (volumeOrAttachment.startsWith("att_")) {
            return volumeOrAttachment;
        }
        String attachment = find(session, volumeOrAttachment).str("attachment.id");
        if (attachment.isEmpty()) {
            throw new CliException(CliError.of(
                    "conflict",
                    5,
                    "invalid_state",
                    "volume " + volumeOrAttachment + " is not attached",
                    "vt volumes describe " + volumeOrAttachment));
        }
        return attachment;
    }

    @Command(name = "detach", description = "Detach a volume from its process, keeping the data")
    @SuppressWarnings("NullAway.Init")
    public static final class Detach extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "Volume name or ID, or attachment ID")
        private String id;

        @Option(names = "--drain", description = "Stop the instance that uses the volume, if any")
        private boolean drain;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            String attachment = session.target().orgPath() + "/attachments/" + attachment(session, id);
            String volume = wait.isRequested()
                    ? session.api().get(attachment, "reading the attachment").str("volume_id")
                    : "";
            Confirm.byTyping(session, id, "detach volume " + id);
            Doc response =
                    session.change("DELETE", attachment + (drain ? "?drain=true" : ""), null, "detaching volume " + id);
            Receipt receipt =
                    receipt(session, "detached volume " + id, response, new Receipt.Next("list", "vt volumes list"));
            return available(session, id, volume).finish(session, wait, receipt);
        }
    }

    @Command(name = "replace", description = "Swap an attached volume for another while no instance is running")
    @SuppressWarnings("NullAway.Init")
    public static final class Replace extends VtCommand {
        @Parameters(index = "0", paramLabel = "VOLUME", description = "Name or ID of the attached volume")
        private String id;

        @Parameters(index = "1", paramLabel = "OTHER", description = "Name or ID of the volume to attach instead")
        private String other;

        @Override
        protected int run(Session session) {
            String attachment = attachment(session, id);
            Doc with = DescribeCommand.findSource(session, VolumeCli.VOLUME, other);
            Doc response = session.change(
                    "POST",
                    session.target().orgPath() + "/attachments/" + attachment + "/replace",
                    Map.of("volume_id", with.str("id")),
                    "replacing volume " + id);
            return done(session, "replaced volume " + id + " with " + other, response, describe(with.str("id")));
        }
    }
}
