package dev.vt.cli.preview;

import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.core.Units;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Confirm;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Table;
import dev.vt.cli.route.PasswordFlags;
import dev.vt.manifest.Sizes;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands for the preview policy of an app. */
final class PolicyCommands {
    private record Named(String id, String name) {}

    private PolicyCommands() {}

    private static String path(Session session) {
        return session.target().appPath() + "/preview-policy";
    }

    static Doc read(Session session) {
        return session.api().get(path(session), "reading the preview policy");
    }

    @Command(name = "enable", description = "Enable previews for an app, or change their policy")
    static final class Enable extends VtCommand {
        @Option(
                names = "--lifetime",
                paramLabel = "DURATION",
                converter = Units.Seconds.class,
                description = "Time from a preview's last update to its deletion, at most 30d (default: 3d)")
        private @Nullable Integer lifetime;

        @Option(
                names = "--max-previews",
                paramLabel = "N",
                description = "Number of previews that may exist (default: 10)")
        private @Nullable Integer maxPreviews;

        @Option(
                names = "--max-memory",
                paramLabel = "SIZE",
                converter = Units.Mebibytes.class,
                description = "Memory of all processes of a preview (default: 1Gi)")
        private @Nullable Integer maxMemory;

        @Option(
                names = "--max-volumes",
                paramLabel = "SIZE",
                converter = Units.Mebibytes.class,
                description = "Size of all volumes of a preview (default: 10Gi)")
        private @Nullable Integer maxVolumes;

        @Option(
                names = "--sleep-after",
                paramLabel = "DURATION",
                converter = Units.Seconds.class,
                description = "Idle time before a preview sleeps, or 0 for never (default: 5m)")
        private @Nullable Integer sleepAfter;

        @Option(
                names = "--database",
                paramLabel = "DATABASE",
                description = "Managed database that each preview gets a fork of")
        private @Nullable String database;

        @Option(names = "--no-database", description = "Give new previews no database")
        private boolean noDatabase;

        @Option(
                names = "--scrub",
                paramLabel = "FILE",
                description = "SQL that each fork runs before its preview can connect")
        private @Nullable String scrub;

        @Option(
                names = "--database-secret",
                paramLabel = "NAME",
                description = "Secret that receives the fork's URL (default: DATABASE_URL)")
        private @Nullable String variable;

        @Option(
                names = "--database-memory",
                paramLabel = "SIZE",
                converter = Units.Mebibytes.class,
                description = "Memory of each fork (default: 256Mi)")
        private @Nullable Integer databaseMemory;

        @Mixin
        private PasswordFlags password = new PasswordFlags();

        @Override
        protected int run(Session session) throws IOException {
            if (noDatabase && database != null) {
                throw usage("--database cannot be combined with --no-database");
            }
            Map<String, @Nullable Object> body = new LinkedHashMap<>();
            body.put("lifetime_seconds", lifetime);
            body.put("max_previews", maxPreviews);
            body.put("max_memory_bytes", bytes(maxMemory));
            body.put("max_volume_bytes", bytes(maxVolumes));
            body.put("sleep_after_seconds", sleepAfter);
            body.put("password_sha256", password.hash());
            body.put("scrub_sql", scrub == null ? null : InputFiles.text(session, scrub));
            body.put("database_id", noDatabase ? "" : databaseId(session));
            body.put("database_variable", variable);
            body.put("database_memory_bytes", bytes(databaseMemory));
            body.values().removeIf(Objects::isNull);
            Doc response = session.change("PATCH", path(session), body, "setting the preview policy");
            new Receipt(
                            "set the preview policy; each preview adopts it at its next update",
                            session.target().label(),
                            password.addTo(response),
                            session.idempotencyKey(),
                            List.of(
                                    new Receipt.Next("secrets", "vt secrets set KEY --env preview"),
                                    new Receipt.Next("up", "vt preview up NAME")))
                    .print(session);
            password.print(session);
            return 0;
        }

        private @Nullable String databaseId(Session session) {
            return database == null
                    ? null
                    : Target.lookUp(
                                    session.api(),
                                    "database",
                                    database,
                                    session.target().orgPath() + "/databases")
                            .as(Named.class)
                            .id();
        }

        private static @Nullable Long bytes(@Nullable Integer mebibytes) {
            return mebibytes == null ? null : (long) mebibytes << 20;
        }
    }

    @Command(name = "disable", description = "Disable previews for an app, and delete those that exist")
    static final class Disable extends VtCommand {
        @Override
        protected int run(Session session) {
            String app = session.target().app().as(Named.class).name();
            Confirm.byTyping(session, app, "delete all previews of " + app);
            Doc response = session.change("DELETE", path(session), null, "disabling previews");
            new Receipt(
                            "disabled previews; the environment preview retains their secrets",
                            session.target().label(),
                            response,
                            session.idempotencyKey(),
                            List.of())
                    .print(session);
            return 0;
        }
    }

    @Command(name = "policy", description = "Show the preview policy of an app")
    static final class Show extends VtCommand {
        private record Policy(Settings settings) {}

        private record Settings(
                long lifetimeSeconds,
                long maxPreviews,
                long maxMemoryBytes,
                long maxVolumeBytes,
                long sleepAfterSeconds,
                String passwordSha256,
                @Nullable Fork database) {}

        private record Fork(String sourceId, String variable, long memoryBytes, boolean scrubbed) {}

        @Override
        protected int run(Session session) {
            Doc policy = read(session);
            if (session.globals().isJson()) {
                session.print("vt.preview_policy/v1", "item", policy);
                return 0;
            }
            Settings settings = policy.as(Policy.class).settings();
            Table table = new Table("SETTING", "VALUE");
            table.row("lifetime", duration(settings.lifetimeSeconds()));
            table.row("max previews", Long.toString(settings.maxPreviews()));
            table.row("max memory", Sizes.text(settings.maxMemoryBytes()));
            table.row("max volumes", Sizes.text(settings.maxVolumeBytes()));
            table.row(
                    "sleep after",
                    settings.sleepAfterSeconds() == 0 ? "never" : duration(settings.sleepAfterSeconds()));
            table.row("password", settings.passwordSha256().isEmpty() ? "no" : "yes");
            if (settings.database() instanceof Fork fork) {
                table.row("database", fork.sourceId());
                table.row("database secret", fork.variable());
                table.row("database memory", Sizes.text(fork.memoryBytes()));
                table.row("scrub script", fork.scrubbed() ? "yes" : "no");
            }
            table.print(session);
            return 0;
        }

        private static String duration(long seconds) {
            return seconds % 86_400 == 0
                    ? seconds / 86_400 + "d"
                    : Duration.ofSeconds(seconds)
                            .toString()
                            .substring("PT".length())
                            .toLowerCase(Locale.ROOT);
        }
    }
}
