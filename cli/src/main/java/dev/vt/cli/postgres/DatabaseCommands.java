package dev.vt.cli.postgres;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.rollout.WaitOptions;
import dev.vt.manifest.Sizes;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates, resizes, upgrades and deletes databases. */
final class DatabaseCommands {
    private DatabaseCommands() {}

    private static void putSize(
            Map<String, Object> body, String member, String flag, @Nullable String text, String least) {
        if (text != null) {
            body.put(
                    member,
                    Sizes.parse(text).stream()
                            .filter(bytes -> bytes >= Sizes.bytes(least))
                            .findFirst()
                            .orElseThrow(() -> new CliException(CliError.usage(
                                    "invalid_argument",
                                    flag + " must be a size of at least " + least + ", got '" + text + "'",
                                    "use a size such as 2Gi or 1536Mi"))));
        }
    }

    private static Map<String, Object> sizes(@Nullable String memory, @Nullable String disk) {
        Map<String, Object> body = new LinkedHashMap<>();
        putSize(body, "memory_bytes", "--memory", memory, "256Mi");
        putSize(body, "disk_bytes", "--disk", disk, "1Gi");
        return body;
    }

    @Command(name = "create", description = "Create a database in a project")
    @SuppressWarnings("NullAway.Init")
    static final class Create extends VtCommand {
        @Parameters(paramLabel = "NAME", description = "Database name, unique in the org")
        private String name;

        @Option(names = "--memory", paramLabel = "SIZE", description = "Memory, at least 256Mi (default: 1Gi)")
        private @Nullable String memory;

        @Option(names = "--disk", paramLabel = "SIZE", description = "Disk size, at least 1Gi (default: 10Gi)")
        private @Nullable String disk;

        @Option(
                names = "--image",
                paramLabel = "REF",
                description = "Image with PostgreSQL 15 or newer (default: the cluster's postgres.image)")
        private @Nullable String image;

        @Option(
                names = "--standby",
                description = "Also run a synchronous standby on another node, with automatic failover")
        private boolean standby;

        @Option(names = "--region", paramLabel = "NAME", description = "Region (default: the cluster's default region)")
        private @Nullable String region;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = sizes(memory, disk);
            body.put("name", name);
            body.put("project_id", session.target().project().as(Project.class).id());
            if (region != null) {
                body.put("region", region);
            }
            if (standby) {
                body.put("standby", true);
            }
            if (image != null) {
                body.put("image", image);
            }
            Doc response = session.change(
                    "POST",
                    PostgresCli.DATABASE.collection().apply(session.target()),
                    body,
                    "creating database " + name);
            Database database = Database.of(response);
            return DatabaseWait.forSettled(database)
                    .finish(
                            session,
                            wait,
                            "started creating database " + name,
                            response,
                            database.describe(),
                            new Receipt.Next("attach", "vt postgres attach " + name + " --app APP --env ENV"));
        }

        private record Project(String id) {}
    }

    @Command(name = "resize", description = "Change the memory of a database, or grow its disk")
    @SuppressWarnings("NullAway.Init")
    static final class Resize extends DatabaseCommand {
        @Option(names = "--memory", paramLabel = "SIZE", description = "New amount of memory")
        private @Nullable String memory;

        @Option(names = "--disk", paramLabel = "SIZE", description = "New disk size; it cannot shrink")
        private @Nullable String disk;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Map<String, Object> body = sizes(memory, disk);
            if (body.isEmpty()) {
                throw usage("nothing to change: specify --memory or --disk");
            }
            Database database = database(session);
            Doc response = session.change(
                    "POST", database.path(session) + "/resize", body, "resizing database " + database.name());
            return DatabaseWait.forSettled(database)
                    .finish(
                            session,
                            wait,
                            "started resizing database " + database.name(),
                            response,
                            database.describe());
        }
    }

    @Command(
            name = "upgrade",
            description = "Install a newer minor version, or copy a database to a newer major version")
    @SuppressWarnings("NullAway.Init")
    static final class Upgrade extends DatabaseCommand {
        @Option(
                names = "--image",
                paramLabel = "REF",
                description = "New image (default: what the tag of the current one points to now)")
        private @Nullable String image;

        @Option(
                names = "--as",
                paramLabel = "NAME",
                description =
                        "For a newer major version or a locale conversion: the new database, which receives the data and the attachments")
        private @Nullable String name;

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Database database = database(session);
            Map<String, Object> body = new LinkedHashMap<>();
            if (image != null) {
                body.put("image", image);
            }
            if (name != null) {
                Confirm.byTyping(
                        session,
                        database.name(),
                        "disconnect all clients of " + database.name() + " until its data is copied to " + name);
                body.put("name", name);
            }
            Doc response = session.change(
                    "POST", database.path(session) + "/upgrade", body, "upgrading database " + database.name());
            Database upgraded = Database.of(response);
            return DatabaseWait.forSettled(upgraded)
                    .unlessReverted(Database::upgradeError)
                    .finish(
                            session,
                            wait,
                            "started upgrading database " + database.name(),
                            response,
                            upgraded.describe());
        }
    }

    @Command(name = "delete", description = "Delete a database; its backups remain for the retention period")
    @SuppressWarnings("NullAway.Init")
    static final class Delete extends DatabaseCommand {
        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Database database = database(session);
            boolean restorable = !database.backup().window().isEmpty();
            Confirm.byTyping(
                    session,
                    database.name(),
                    "delete database " + database.name() + (restorable ? "" : ", which has no backup"));
            Doc response =
                    session.change("DELETE", database.path(session), null, "deleting database " + database.name());
            Receipt.Next next = restorable
                    ? new Receipt.Next("restore", "vt postgres restore " + database.id() + " --as " + database.name())
                    : new Receipt.Next("list", "vt postgres list");
            return DatabaseWait.forStatus(database, "deleted")
                    .finish(session, wait, "started deleting database " + database.name(), response, next);
        }
    }
}
