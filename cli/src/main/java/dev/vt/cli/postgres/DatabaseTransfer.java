package dev.vt.cli.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.exec.ExecOptions;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.output.Text;
import dev.vt.cli.rollout.FollowOptions;
import dev.vt.cli.rollout.Waiter;
import dev.vt.kernel.Digests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Moves dumps between local files and one database, with the programs of its instance. */
public final class DatabaseTransfer {
    private static final int MAX_SECONDS = 24 * 3600;

    /** The owner of a database can set the role for all its sessions. */
    private static final Map<String, String> VARIABLES = Map.of("PGOPTIONS", "-c role=none");

    /** The arguments are the suffix of the file, and its size. It leaves PostgreSQL 128 MiB. */
    private static final String UPLOAD = """
            set -eu
            umask 077
            cd "${PGDATA%/*}"
            rm -f upload-*
            if [ "$(df -Pk . | awk 'NR == 2 { print $4 }')" -lt $(($2 / 1024 + 131072)) ]; then
              echo 'the disk of the database is too small for the file' >&2
              exit 1
            fi
            trap 'rm -f "upload-$1.part"' EXIT
            trap 'exit 1' HUP TERM
            head -c "$2" >"upload-$1.part"
            [ "$(wc -c <"upload-$1.part")" -eq "$2" ]
            mv "upload-$1.part" "upload-$1"
            """;

    private static final String COUNT_TABLES = "SELECT count(*) FROM pg_stat_user_tables"
            + " WHERE relid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e')";

    private final Session session;
    private final String path;
    private final String reason;

    /** @param reason for the audit log */
    public DatabaseTransfer(Session session, String databaseId, String reason) {
        this.session = session;
        this.path = session.target().orgPath() + "/databases/" + databaseId;
        this.reason = reason;
    }

    /** The file exists afterwards only if it is complete, and only its owner can read it. */
    public void dump(Path file, List<String> arguments) throws IOException, InterruptedException {
        Path partial = Files.createTempFile(file.toAbsolutePath().getParent(), ".dump-", "");
        try {
            try (OutputStream out = Files.newOutputStream(partial)) {
                dump(out, arguments);
            }
            Files.move(partial, file);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** The superuser is exempt from row-level security. */
    void dump(OutputStream out, List<String> arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("pg_dump", "-U", "postgres", "-d", "app", "--format=custom"));
        command.addAll(arguments);
        run(read(), "dumping", command, InputStream.nullInputStream(), out);
    }

    /** Stores a dump in the instance, and returns the value of {@code upload} for the import. */
    public String upload(Path file) throws IOException, InterruptedException {
        Database database = read();
        if (isImporting(database)) {
            throw refusal(database, "an import into " + database.name() + " is running");
        }
        String suffix = Digests.sha256Hex(session.idempotencyKey().getBytes(UTF_8));
        long size = Files.size(file);
        session.note("uploading " + file.getFileName() + " (" + Text.roundedSize(size) + ")");
        try (InputStream in = Files.newInputStream(file)) {
            List<String> command = List.of("sh", "-c", UPLOAD, "upload", suffix, Long.toString(size));
            run(database, "uploading to", command, in, OutputStream.nullOutputStream());
        }
        return suffix;
    }

    public boolean isEmpty() throws InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        List<String> command = List.of("psql", "-XAt", "-U", "admin", "-d", "app", "-c", COUNT_TABLES);
        run(read(), "querying", command, InputStream.nullInputStream(), out);
        return out.toString(UTF_8).strip().equals("0");
    }

    /** Waits until the database is ready, no import is running, and the roles of its attachments exist. */
    public Waiter.Result awaitReady(FollowOptions options) {
        return await(options, now -> {
            DatabaseWait.Step step =
                    DatabaseWait.forStatus(now, "ready").progress().apply(now);
            boolean busy = isImporting(now) || !now.attachments().stream().allMatch(Database.Attachment::ready);
            return busy && step.outcome() == Outcome.SUCCEEDED
                    ? new DatabaseWait.Step(null, isImporting(now) ? "import running" : "attaching", "")
                    : step;
        });
    }

    /** After a success, the reasons name what was left out. */
    public Waiter.Result awaitImport(FollowOptions options) {
        return await(
                options, DatabaseWait.forRun("import", Database::lastImport).progress());
    }

    private Waiter.Result await(FollowOptions options, Function<Database, DatabaseWait.Step> progress) {
        Database database = read();
        return Waiter.poll(session, options, () -> new DatabaseWait("", progress).observe(session, database));
    }

    private static boolean isImporting(Database database) {
        return database.lastImport() instanceof Database.Run run && run.status().equals("running");
    }

    private Database read() {
        return session.api().get(path, "reading a database").as(Database.class);
    }

    private void run(Database database, String verb, List<String> command, InputStream in, OutputStream out)
            throws InterruptedException {
        if (database.instanceId().isEmpty() || database.status().equals("creating")) {
            throw refusal(database, "database " + database.name() + " is " + database.status());
        }
        String activity = verb + " database " + database.name();
        Doc grant = session.api()
                .raw(
                        "POST",
                        session.target().orgPath() + "/instances/" + database.instanceId() + "/exec",
                        Map.of("command", command, "env", VARIABLES, "reason", reason, "max_duration_s", MAX_SECONDS),
                        session.shell().keys().get(),
                        activity);
        if (ExecOptions.transfer(session, grant, in, out) != 0) {
            throw refusal(database, activity + " failed with the message above");
        }
    }

    private static CliException refusal(Database database, String message) {
        return new CliException(
                CliError.of("conflict", 5, "invalid_state", message, "vt postgres describe " + database.name()));
    }
}
