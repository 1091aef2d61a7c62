package dev.vt.cli.platform;

import dev.vt.cli.core.CliError;
import dev.vt.cli.core.CliException;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.resource.DescribeCommand;
import dev.vt.cli.resource.Kind;
import dev.vt.manifest.Sizes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vt volumes}: disks that outlive instances. */
public final class VolumeCommands {
    private VolumeCommands() {}

    static Doc find(Session session, String nameOrId) {
        return DescribeCommand.find(session, Kind.VOLUME, nameOrId);
    }

    static String path(Session session, Doc volume) {
        return session.target().orgPath() + "/volumes/" + volume.str("id");
    }

    /** Names of nodes are for operators; ids are for everybody. */
    static String node(Session session, String nameOrId) {
        return nameOrId.startsWith("node_")
                ? nameOrId
                : DescribeCommand.find(session, Kind.NODE, nameOrId).str("id");
    }

    /** {@code 20Gi} or {@code 1536Mi} in bytes. */
    private static long bytes(String text) {
        try {
            return Sizes.bytes(text);
        } catch (IllegalArgumentException e) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "--size takes a number and Mi or Gi, not '" + text + "'",
                    "write for example 20Gi or 1536Mi"));
        }
    }

    static int done(Session session, String sentence, Doc answer, Receipt.Next... next) {
        new Receipt(sentence, session.target().label(), answer, session.idempotencyKey(), List.of(next)).print(session);
        return 0;
    }

    static Receipt.Next describe(String volume) {
        return new Receipt.Next("describe", "vt volumes describe " + volume);
    }

    /** Makes a volume, and attaches it if a process is named. */
    @Command(name = "create", description = "make a blank volume, and attach it if a process is named")
    @SuppressWarnings("NullAway.Init")
    public static final class Create extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "unique in the org")
        private String name;

        @Option(names = "--size", paramLabel = "SIZE", required = true, description = "at least 1Gi, for example 20Gi")
        private String size;

        @Option(
                names = "--process",
                paramLabel = "TYPE",
                description = "process type of the environment to attach it to")
        private @Nullable String process;

        @Option(names = "--path", paramLabel = "PATH", description = "where that process finds it, for example /data")
        private @Nullable String mountPath;

        @Option(names = "--read-only", description = "the process cannot write to it")
        private boolean readOnly;

        @Option(names = "--no-backup", description = "make no daily backups")
        private boolean noBackup;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("name", name);
            body.put("size_bytes", bytes(size));
            body.put("backup_enabled", !noBackup);
            if ((process == null) != (mountPath == null)) {
                throw usage("--process and --path go together");
            }
            if (process != null && mountPath != null) {
                body.put("env_id", session.target().env().str("id"));
                body.put("process_type", process);
                body.put("mount_path", mountPath);
                body.put("read_only", readOnly);
            }
            Doc answer = session.change(
                    "POST", Kind.VOLUME.collection().apply(session.target()), body, "creating volume " + name);
            return done(session, "created volume " + name, answer, describe(answer.str("resource.id")));
        }
    }

    /** Renames a volume, or switches its backups. */
    @Command(name = "update", description = "rename a volume, or switch its backups")
    @SuppressWarnings("NullAway.Init")
    public static final class Update extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "name or id")
        private String id;

        @Option(names = "--name", paramLabel = "NAME", description = "new name")
        private @Nullable String name;

        @Option(names = "--backup", paramLabel = "BOOL", arity = "1", description = "true or false: daily backups")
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
                throw usage("nothing to change: give --name or --backup");
            }
            Doc volume = find(session, id);
            Doc answer = session.change("PATCH", path(session, volume), body, "changing volume " + id);
            return done(session, "updated volume " + id, answer, describe(volume.str("id")));
        }
    }

    /** Grows a volume. */
    @Command(name = "resize", description = "grow a volume; it is larger at the next start of its process")
    @SuppressWarnings("NullAway.Init")
    public static final class Resize extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "name or id")
        private String id;

        @Option(
                names = "--size",
                paramLabel = "SIZE",
                required = true,
                description = "larger than now, for example 40Gi")
        private String size;

        @Override
        protected int run(Session session) {
            long wanted = bytes(size);
            Doc volume = find(session, id);
            Doc answer = session.change(
                    "POST", path(session, volume) + "/resize", Map.of("size_bytes", wanted), "resizing volume " + id);
            return done(session, "resized volume " + id + " to " + size, answer, describe(volume.str("id")));
        }
    }

    /** Deletes a volume. */
    @Command(name = "delete", description = "delete a volume that is not attached; its bytes are held for 72 hours")
    @SuppressWarnings("NullAway.Init")
    public static final class Delete extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "name or id")
        private String id;

        @Option(names = "--with-backups", description = "bytes and backups go at once, and nothing brings them back")
        private boolean withBackups;

        @Override
        protected int run(Session session) {
            Doc volume = find(session, id);
            String name = volume.str("name");
            Confirm.typing(session, name, "delete volume " + name + (withBackups ? " for good" : ""));
            Doc answer = session.change(
                    "DELETE",
                    path(session, volume) + (withBackups ? "?with_backups=true" : ""),
                    null,
                    "deleting volume " + name);
            return withBackups
                    ? done(session, "deleted volume " + name + " for good", answer)
                    : done(
                            session,
                            "deleted volume " + name,
                            answer,
                            new Receipt.Next("undelete", "vt volumes undelete " + volume.str("id")));
        }
    }

    /** Takes a deletion back. */
    @Command(name = "undelete", description = "take a deletion back while the bytes are held")
    @SuppressWarnings("NullAway.Init")
    public static final class Undelete extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "id, or the name it had")
        private String id;

        @Override
        protected int run(Session session) {
            Doc volume = deleted(session);
            Doc answer =
                    session.change("POST", path(session, volume) + "/undelete", Map.of(), "undeleting volume " + id);
            return done(session, "undeleted volume " + id, answer, describe(volume.str("id")));
        }

        private Doc deleted(Session session) {
            if (Target.isId(id)) {
                return find(session, id);
            }
            String collection = Kind.VOLUME.collection().apply(session.target()) + "?include_deleted=true";
            return Target.only(
                    "volume",
                    id,
                    session.api().list(collection, "finding volume " + id).stream()
                            .filter(volume -> volume.str("name").equals(id)
                                    && volume.str("status").equals("deleting"))
                            .toList());
        }
    }

    /** Gives a process a volume. */
    @Command(name = "attach", description = "give a process a volume; its instance is replaced in place")
    @SuppressWarnings("NullAway.Init")
    public static final class Attach extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "name or id")
        private String id;

        @Option(names = "--process", paramLabel = "TYPE", required = true, description = "process type")
        private String process;

        @Option(names = "--path", paramLabel = "PATH", required = true, description = "where the process finds it")
        private String mountPath;

        @Option(names = "--read-only", description = "the process cannot write to it")
        private boolean readOnly;

        @Override
        protected int run(Session session) {
            String env = session.target().envPath();
            Doc volume = find(session, id);
            Doc answer = session.change(
                    "POST",
                    env + "/attachments",
                    Map.of(
                            "volume_id", volume.str("id"),
                            "process_type", process,
                            "mount_path", mountPath,
                            "read_only", readOnly),
                    "attaching volume " + id);
            return done(
                    session,
                    "attached volume " + id + " to " + process + ":" + mountPath,
                    answer,
                    new Receipt.Next(
                            "status",
                            "vt status --env " + session.target().env().str("name")));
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

    /** Takes a volume from its process. */
    @Command(name = "detach", description = "take a volume from its process; the bytes stay")
    @SuppressWarnings("NullAway.Init")
    public static final class Detach extends VtCommand {
        @Parameters(paramLabel = "VOLUME", description = "name or id, or id of the attachment")
        private String id;

        @Option(names = "--drain", description = "also while an instance uses it: that one is stopped")
        private boolean drain;

        @Override
        protected int run(Session session) {
            String attachment = attachment(session, id);
            Confirm.typing(session, id, "detach volume " + id);
            Doc answer = session.change(
                    "DELETE",
                    session.target().orgPath() + "/attachments/" + attachment + (drain ? "?drain=true" : ""),
                    null,
                    "detaching volume " + id);
            return done(session, "detached volume " + id, answer, new Receipt.Next("list", "vt volumes list"));
        }
    }

    /** Puts another volume in the place of one. */
    @Command(name = "replace", description = "put another volume in a volume's place, while no instance runs")
    @SuppressWarnings("NullAway.Init")
    public static final class Replace extends VtCommand {
        @Parameters(index = "0", paramLabel = "VOLUME", description = "name or id of the one attached now")
        private String id;

        @Parameters(index = "1", paramLabel = "OTHER", description = "name or id of the one to attach in its place")
        private String other;

        @Override
        protected int run(Session session) {
            String attachment = attachment(session, id);
            Doc with = find(session, other);
            Doc answer = session.change(
                    "POST",
                    session.target().orgPath() + "/attachments/" + attachment + "/replace",
                    Map.of("volume_id", with.str("id")),
                    "replacing volume " + id);
            return done(session, "replaced volume " + id + " by " + other, answer, describe(with.str("id")));
        }
    }
}
