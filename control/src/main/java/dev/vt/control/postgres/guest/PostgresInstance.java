package dev.vt.control.postgres.guest;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.backup.format.WalHistory;
import dev.vt.control.compute.exec.InstanceCommands;
import dev.vt.control.compute.exec.InstanceCommands.Input;
import dev.vt.control.compute.instance.Instance;
import dev.vt.control.postgres.database.DatabaseKey;
import dev.vt.control.postgres.database.ImportSource;
import dev.vt.control.postgres.replication.Replication;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks of {@code tasks.sh} in one instance. A task that fails throws {@link CommandFailedException}; any other {@link IOException} means
 * that its result is unknown. Thread-safe; calls block.
 */
public record PostgresInstance(InstanceCommands commands, Instance instance, BooleanSupplier abandoned) {
    public static final int SEGMENT_BYTES = WalHistory.SEGMENT_BYTES;

    /** The time limit of a task whose duration depends on the amount of data. */
    public static final Duration LONG = Duration.ofHours(12);

    /** Each member of a pair receives this every second. */
    private static final String TASKS = PostgresManifest.compact(PostgresManifest.script("tasks.sh"));

    private static final String STAGING_TASKS =
            PostgresManifest.script("settings.sh") + PostgresManifest.script("staging.sh") + TASKS;
    private static final Duration SHORT = Duration.ofMinutes(2);
    private static final Duration ASSIGN = Duration.ofSeconds(10);
    private static final int WAL_PAGE_BYTES = 8192;
    private static final int MAX_OUTPUT = 16 << 20;

    private static final String CLOSE = """
        SELECT format('ALTER DATABASE %I CONNECTION LIMIT 0', datname) FROM pg_database WHERE NOT datistemplate \\gexec
        -- A session that has just passed the limit is not listed yet.
        SELECT pg_sleep(1);
        SELECT pg_terminate_backend(pid, 30000) FROM pg_stat_activity JOIN pg_roles r ON r.oid = usesysid
          WHERE backend_type = 'client backend' AND NOT rolsuper;
        """;
    private static final String OPEN = """
        SELECT format('ALTER DATABASE %I CONNECTION LIMIT -1', datname) FROM pg_database WHERE datconnlimit = 0 \\gexec
        """;

    public boolean hasData() throws IOException {
        return text(SHORT, Input.NONE, "exists").strip().equals("yes");
    }

    public void initialize() throws IOException {
        text(LONG, Input.NONE, "initialize");
    }

    /**
     * Creates the data directory from backups.
     *
     * @param wal writes each segment after a line with its name and length
     * @param histories the history files, by timeline
     * @param target the setting that ends the recovery
     */
    public void restore(
            Input baseBackup, Input wal, String target, long timeline, Map<Long, String> histories, String scrubSql)
            throws IOException {
        text(LONG, baseBackup, "unpack");
        for (Map.Entry<Long, String> history : histories.entrySet()) {
            text(
                    SHORT,
                    stdin -> stdin.write(history.getValue().getBytes(UTF_8)),
                    "put_history",
                    WalHistory.fileName(history.getKey()));
        }
        text(LONG, wal, "replay", target, histories.containsKey(timeline) ? Long.toString(timeline) : "current");
        if (scrubSql.isEmpty()) {
            text(LONG, Input.NONE, "publish");
        } else {
            text(LONG, stdin -> stdin.write(scrubSql.getBytes(UTF_8)), "scrub");
        }
    }

    /** Creates the data directory from a dump of another server, which may have an older major version. */
    public void load(PostgresInstance source) throws IOException {
        text(
                LONG,
                stdin -> {
                    try (InputStream dump = source.start(LONG, Input.NONE, Map.of(), "dump")) {
                        dump.transferTo(stdin);
                    }
                },
                "load");
        text(LONG, Input.NONE, "publish");
    }

    /**
     * Gives this member its role, and reports what it is doing.
     *
     * @param primary the primary's last report, if it is recent
     */
    public Report assign(Replication state, DatabaseKey key, @Nullable Report primary) throws IOException {
        Map<String, String> variables = Map.of(
                "REPLICATION_PASSWORD", key.password(DatabaseKey.REPLICATOR),
                "SETTINGS", primary == null ? "" : primary.settings().orElse(""),
                "RETAIN_FROM", primary == null ? "" : primary.retainFrom().orElse(""));
        return new Report(read(
                start(ASSIGN, Input.NONE, variables, "assign", Assignments.format(state, instance.processType()))));
    }

    /**
     * Creates the missing roles of attachments, drops all others with their sessions, and sets the passwords.
     *
     * @param closed whether to disconnect and refuse all but superusers. A session could override read-only transactions.
     */
    public void syncRoles(List<String> roles, DatabaseKey key, boolean closed) throws IOException {
        StringBuilder sql = new StringBuilder("""
            DO $$
            DECLARE
              wanted text[] := '{%s}';
              each text;
            BEGIN
              FOREACH each IN ARRAY wanted LOOP
                CONTINUE WHEN EXISTS (SELECT FROM pg_roles WHERE rolname = each);
                EXECUTE format('CREATE ROLE %%I LOGIN IN ROLE app', each);
                -- All attachments act as the owner, so that each can change what another has created.
                EXECUTE format('ALTER ROLE %%I SET role = app', each);
              END LOOP;
              FOR each IN SELECT rolname FROM pg_roles WHERE rolname ~ '^pgrole_' AND rolname <> ALL (wanted) LOOP
                PERFORM pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE usename = each;
                EXECUTE format('REASSIGN OWNED BY %%1$I TO app; DROP OWNED BY %%1$I; DROP ROLE %%1$I', each);
              END LOOP;
              IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'vt_replicator') THEN
                CREATE ROLE vt_replicator LOGIN REPLICATION;
              END IF;
            END $$;
            """.formatted(String.join(",", roles)));
        sql.append(closed ? CLOSE : OPEN);
        Stream.concat(roles.stream(), Stream.of(DatabaseKey.ADMIN, DatabaseKey.REPLICATOR))
                .forEach(role -> sql.append("ALTER ROLE " + role + " PASSWORD '" + key.password(role) + "';\n"));
        text(SHORT, stdin -> stdin.write(sql.toString().getBytes(UTF_8)), "sql");
    }

    public Report status() throws IOException {
        return new Report(text(SHORT, Input.NONE, "status"));
    }

    /** Finishes the current WAL segment after a commit and a restore point. */
    public Report cut(String restorePoint) throws IOException {
        return new Report(text(SHORT, Input.NONE, "cut", restorePoint));
    }

    /** Makes PostgreSQL retain each segment until it is stored, and reports the current time and segment. */
    public Report archive() throws IOException {
        return new Report(text(SHORT, Input.NONE, "archive"));
    }

    /** Lets PostgreSQL delete WAL that is not stored, until the next call of {@link #archive}. */
    public void discardWal() throws IOException {
        text(SHORT, Input.NONE, "discard_wal");
    }

    /** Returns the history file of a timeline, or an empty string if it has none. */
    public String history(long timeline) throws IOException {
        return text(SHORT, Input.NONE, "history", WalHistory.fileName(timeline));
    }

    /** Returns a whole segment. The instance sends only the pages that were written. */
    public byte[] segment(String name) throws IOException {
        try (InputStream out = start(SHORT, Input.NONE, Map.of(), "segment", name)) {
            byte[] content = out.readNBytes(SEGMENT_BYTES + 1);
            if (content.length == 0 || content.length % WAL_PAGE_BYTES != 0) {
                throw new IOException("WAL segment " + name + " has the wrong size");
            }
            return Arrays.copyOf(content, SEGMENT_BYTES);
        }
    }

    /** Lets PostgreSQL delete a segment. */
    public void markStored(String segment) throws IOException {
        text(SHORT, Input.NONE, "stored", segment);
    }

    /** Returns a tar archive. It ends only after another thread has stored the WAL that was written meanwhile. */
    public InputStream baseBackup() throws IOException {
        return start(LONG, Input.NONE, Map.of(), "base_backup");
    }

    public void readAllRows() throws IOException {
        text(LONG, Input.NONE, "check");
    }

    /** Returns a sentence that names what was left out. */
    public String importFrom(String importId, ImportSource source) throws IOException {
        String report = read(start(LONG, Input.NONE, source.variables(), "import", importId));
        return report.substring(0, Math.min(report.length(), 4000))
                .replaceAll("\\p{Cc}", " ")
                .strip();
    }

    private String text(Duration timeout, Input input, String... task) throws IOException {
        return read(start(timeout, input, Map.of(), task));
    }

    private static String read(InputStream output) throws IOException {
        try (output) {
            byte[] bytes = output.readNBytes(MAX_OUTPUT);
            if (bytes.length == MAX_OUTPUT) {
                throw new IOException("the instance wrote too much output");
            }
            return new String(bytes, UTF_8);
        }
    }

    private InputStream start(Duration timeout, Input input, Map<String, String> variables, String... task)
            throws IOException {
        String script = switch (task[0]) {
            case "initialize", "load", "unpack", "put_history", "replay", "publish" -> STAGING_TASKS;
            case "scrub" -> PostgresManifest.script("scrub.sh") + STAGING_TASKS;
            case "import" ->
                "import_awk='" + PostgresManifest.script("import.awk") + "'\n" + PostgresManifest.script("import.sh")
                        + TASKS;
            default -> TASKS;
        };
        List<String> argv = Stream.concat(Stream.of("sh", "-c", script, "tasks.sh"), Stream.of(task))
                .toList();
        return commands.start(
                instance.nodeId(),
                instance.id(),
                new InstanceCommands.Command(argv, variables, input, timeout),
                abandoned);
    }
}
