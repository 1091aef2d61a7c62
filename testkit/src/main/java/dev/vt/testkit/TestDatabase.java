package dev.vt.testkit;

import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.postgres.EmbeddedPostgres;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.store.EventStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A database for one test, copied in about 50 ms from a template that has the log's tables and optionally those of
 * views. All tests of a JVM share one server, which the first starts. The server does not sync to disk, and is deleted
 * when the JVM exits.
 */
public final class TestDatabase implements AutoCloseable {
    /** The schema for {@link EventStore#verifyIn}, in a database from {@link #createWithReplayTables}. */
    public static final String REPLAY_SCHEMA = "test_replay";

    private static final AtomicInteger COUNT = new AtomicInteger();

    private final PostgresAddress address;
    private final String name;

    private TestDatabase(PostgresAddress address, String name) {
        this.address = address;
        this.name = name;
    }

    /** Creates a database with the log's tables and no events. */
    public static TestDatabase create() {
        return create(ProjectionSet.EMPTY);
    }

    /** Creates a database with the tables of the log and of these views, and no events. */
    public static TestDatabase create(ProjectionSet views) {
        return copy(Server.template(views, false));
    }

    /** Like {@link #create(ProjectionSet)}, with a second set of the views' tables in {@link #REPLAY_SCHEMA}. */
    public static TestDatabase createWithReplayTables(ProjectionSet views) {
        return copy(Server.template(views, true));
    }

    /** Creates a database without tables. */
    public static TestDatabase createEmpty() {
        return copy("template1");
    }

    private static TestDatabase copy(String template) {
        String name = "test_" + COUNT.incrementAndGet();
        Server.execute("CREATE DATABASE " + name + " TEMPLATE " + template + " STRATEGY file_copy");
        return new TestDatabase(Server.POSTGRES.address(name), name);
    }

    public PostgresAddress address() {
        return address;
    }

    /** Ends all sessions on it and drops it. */
    @Override
    public void close() {
        Server.execute("DROP DATABASE IF EXISTS " + name + " WITH (FORCE)");
    }

    /** Started when first used. */
    private static final class Server {
        static final EmbeddedPostgres POSTGRES = start();
        private static final int VALIDATION_TIMEOUT_SECONDS = 5;
        private static final long MIN_FREE_SHM_BYTES = 6L << 30;

        private static @Nullable Connection administration;
        /** The names of the template databases, by the views that they contain. */
        private static final Map<List<?>, String> TEMPLATES = new HashMap<>();

        /** Creates the template on first use, because creating tables is slower than copying them. */
        static synchronized String template(ProjectionSet views, boolean replayTables) {
            List<?> tables = Stream.of(views.core(), views.derived())
                    .map(each -> each.stream()
                            .map(view -> List.of(view.name(), view.codeVersion(), view.tables(), view.ddl()))
                            .toList())
                    .toList();
            return TEMPLATES.computeIfAbsent(List.of(tables, replayTables), absent -> {
                String name = "template_" + TEMPLATES.size();
                EventStore.open(
                                POSTGRES.database(name),
                                views,
                                EventSchemas.builder().build(),
                                EventStore.Config.DEFAULT)
                        .close();
                if (replayTables) {
                    createReplayTables(POSTGRES.address(name), views);
                }
                return name;
            });
        }

        private static void createReplayTables(PostgresAddress address, ProjectionSet views) {
            try (Connection connection = address.dataSource().getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("SET ROLE vt_app; CREATE SCHEMA " + REPLAY_SCHEMA);
                statement.execute("SET search_path TO " + REPLAY_SCHEMA);
                statement.execute(Stream.concat(views.core().stream(), views.derived().stream())
                        .flatMap(view -> view.ddl().stream())
                        .collect(Collectors.joining(";\n")));
                statement.execute("RESET ROLE");
                // Otherwise every copy repeats the clean-up of the catalog pages that it reads.
                statement.execute("VACUUM FREEZE pg_class, pg_attribute, pg_type, pg_index, pg_constraint");
            } catch (SQLException e) {
                throw new IllegalStateException("could not create the tables of " + REPLAY_SCHEMA, e);
            }
        }

        /** Prefers memory, where the hundreds of files of a database are copied and deleted much faster. */
        private static Path temporaryDirectory() throws IOException {
            Path memory = Path.of("/dev/shm");
            return Files.isWritable(memory) && Files.getFileStore(memory).getUsableSpace() >= MIN_FREE_SHM_BYTES
                    ? memory
                    : Path.of(System.getProperty("java.io.tmpdir"));
        }

        private static EmbeddedPostgres start() {
            try {
                Path home = Files.createTempDirectory(temporaryDirectory(), "vt-test-postgres-");
                EmbeddedPostgres server = EmbeddedPostgres.start(new EmbeddedPostgres.Config(home, false, true, 200));
                Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                    server.close();
                    delete(home);
                }));
                return server;
            } catch (IOException e) {
                throw new UncheckedIOException("could not create a directory for the test database", e);
            }
        }

        /** Reuses one connection, because each new one starts a server process. */
        static synchronized void execute(String sql) {
            try {
                Connection connection = administration;
                if (connection == null || !connection.isValid(VALIDATION_TIMEOUT_SECONDS)) {
                    connection = POSTGRES.address("postgres").dataSource().getConnection();
                    administration = connection;
                }
                try (Statement statement = connection.createStatement()) {
                    statement.execute(sql);
                }
            } catch (SQLException e) {
                throw new IllegalStateException("test database: " + sql, e);
            }
        }

        private static void delete(Path root) {
            try {
                List<Path> deepestFirst;
                try (Stream<Path> walk = Files.walk(root)) {
                    deepestFirst = walk.sorted(Comparator.reverseOrder()).toList();
                }
                for (Path path : deepestFirst) {
                    Files.deleteIfExists(path);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("could not delete " + root, e);
            }
        }
    }
}
