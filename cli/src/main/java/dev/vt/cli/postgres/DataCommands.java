package dev.vt.cli.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.SecretPrompt;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.Times;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import dev.vt.cli.rollout.WaitOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Restores, copies, tests and imports the data of a database. */
final class DataCommands {
    private DataCommands() {}

    /** Restores a database to a new one. */
    @SuppressWarnings("NullAway.Init")
    abstract static class Copy extends DatabaseCommand {
        @Option(names = "--as", paramLabel = "NAME", required = true, description = "Name of the new database")
        private String name;

        @Option(
                names = "--scrub",
                paramLabel = "FILE",
                description = "SQL to run in the copy before any client can connect")
        private @Nullable String scrub;

        @Option(
                names = "--region",
                paramLabel = "NAME",
                description = "Region of the new database (default: that of the source)")
        private @Nullable String region;

        @Mixin
        private WaitOptions wait;

        /** Returns the members of the request that select the time. */
        abstract Map<String, Object> time(Session session);

        private record Project(String id) {}

        private static boolean hasLostItsProject(Session session, Database source) {
            if (!source.status().equals("deleted")) {
                return false;
            }
            try {
                session.api()
                        .get(session.target().orgPath() + "/projects/" + source.projectId(), "reading the project");
                return false;
            } catch (CliException e) {
                // The restore needs no permission to read the project, and reports any other failure itself.
                return e.error().code().equals("resource_deleted");
            }
        }

        @Override
        protected final int run(Session session) throws IOException {
            Map<String, Object> body = new LinkedHashMap<>(time(session));
            body.put("name", name);
            if (region != null) {
                body.put("region", region);
            }
            if (scrub != null) {
                body.put("scrub_sql", InputFiles.text(session, scrub));
            }
            Database source = Database.findSource(session, nameOrId);
            if (session.globals().project != null || hasLostItsProject(session, source)) {
                String projectId = session.target().project().as(Project.class).id();
                // Older servers do not know the field.
                if (!projectId.equals(source.projectId())) {
                    body.put("project_id", projectId);
                }
            }
            Doc response = session.change(
                    "POST", source.path(session) + "/restore", body, "restoring database " + source.name());
            Database copy = Database.of(response);
            String origin = source.name() + " as of "
                    + Text.time(requireNonNull(copy.restoredFrom()).time());
            return new DatabaseWait(
                            "restored " + origin + " to " + name,
                            DatabaseWait.forStatus(copy, "ready").progress())
                    .finish(
                            session,
                            wait,
                            "started restoring " + origin + " to " + name,
                            response,
                            copy.describe(),
                            new Receipt.Next(
                                    "use it", "vt postgres attach " + name + " --replace --app APP --env ENV"));
        }
    }

    @Command(name = "restore", description = "Restore a point in time to a new database")
    static final class Restore extends Copy {
        @Option(
                names = "--to",
                paramLabel = "TIME",
                description = "Time with a zone, or a duration ago such as 10m (default: the latest that is backed up)")
        private @Nullable String to;

        @Option(
                names = "--before-deploy",
                paramLabel = "DEPLOY",
                description = "The time just before this deploy and its release command")
        private @Nullable String deployId;

        @Override
        Map<String, Object> time(Session session) {
            if (to != null && deployId != null) {
                throw usage("specify --to or --before-deploy, not both");
            }
            if (to == null) {
                return deployId == null ? Map.of() : Map.of("before_deploy_id", deployId);
            }
            // vt and PostgreSQL print times with a space, and PostgreSQL omits the minutes of the offset.
            String text = requireNonNull(Times.absolute(session, to))
                    .replaceFirst("(?<=\\d) (?=\\d)", "T")
                    .replaceFirst("(T.*[+-]\\d\\d)$", "$1:00");
            try {
                return Map.of("time", OffsetDateTime.parse(text).toInstant().toString());
            } catch (DateTimeParseException e) {
                throw usage(
                        "--to must be a time with a zone, such as 2030-01-02T15:04:05Z, or a duration such as 10m; got '"
                                + to + "'");
            }
        }
    }

    @Command(name = "fork", description = "Copy the current data to a new database")
    static final class Fork extends Copy {
        @Override
        Map<String, Object> time(Session session) {
            return Map.of("current", true);
        }
    }

    @Command(name = "drill", description = "Test the backups: restore them to a temporary database and read every row")
    @SuppressWarnings("NullAway.Init")
    static final class Drill extends DatabaseCommand {
        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) {
            Database database = database(session);
            Doc response = session.change(
                    "POST", database.path(session) + "/drill", null, "testing the backups of " + database.name());
            return DatabaseWait.forRun("drill", Database::lastDrill)
                    .finish(session, wait, "started a drill of " + database.name(), response, database.describe());
        }
    }

    @Command(
            name = "import",
            description =
                    "Copy another PostgreSQL database into an empty one; prompts for its URL, or reads it from stdin")
    @SuppressWarnings("NullAway.Init")
    static final class Import extends DatabaseCommand {
        private static final int MAX_URL_BYTES = 4096;

        @Option(names = "--file", paramLabel = "FILE", description = "Read this file of pg_dump instead of a server")
        private @Nullable String file;

        @Option(names = "--schema", paramLabel = "NAME", description = "Import only this schema; repeatable")
        private List<String> schemas = List.of();

        @Option(names = "--exclude-schema", paramLabel = "NAME", description = "Leave out this schema; repeatable")
        private List<String> excludedSchemas = List.of();

        @Mixin
        private WaitOptions wait;

        @Override
        protected int run(Session session) throws IOException, InterruptedException {
            Database database = database(session);
            Map<String, Object> body = new LinkedHashMap<>();
            if (file == null) {
                body.put("url", url(session));
            } else {
                Path path = session.shell().workingDirectory().resolve(file);
                if (!Files.isRegularFile(path)) {
                    throw usage(file + " must be a file of pg_dump, in the format custom, tar or plain");
                }
                body.put("upload", new DatabaseTransfer(session, database.id(), "vt postgres import").upload(path));
            }
            // Older servers do not know these fields.
            if (!schemas.isEmpty() || !excludedSchemas.isEmpty()) {
                body.put("schemas", schemas);
                body.put("exclude_schemas", excludedSchemas);
            }
            Doc response = session.change(
                    "POST", database.path(session) + "/import", body, "importing into " + database.name());
            return DatabaseWait.forRun("import", Database::lastImport)
                    .finish(session, wait, "started an import into " + database.name(), response, database.describe());
        }

        private String url(Session session) throws IOException {
            Optional<String> typed =
                    SecretPrompt.read(session, "URL of the source (postgres://USER:PASSWORD@HOST/DATABASE): ");
            String url = typed.isPresent()
                    ? typed.get()
                    : new String(session.shell().in().readNBytes(MAX_URL_BYTES), UTF_8);
            if (url.isBlank() || url.startsWith("PGDMP") || url.startsWith("--")) {
                throw usage("type or pipe in the URL of the source database, or name a dump with --file");
            }
            return url.strip();
        }
    }
}
