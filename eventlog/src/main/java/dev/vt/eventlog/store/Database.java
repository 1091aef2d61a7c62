package dev.vt.eventlog.store;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.vt.eventlog.ViewWrites;
import dev.vt.eventlog.postgres.PostgresAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.config.ConfigRegistry;
import org.jdbi.v3.core.statement.ColonPrefixSqlParser;
import org.jdbi.v3.core.statement.DefinedAttributeTemplateEngine;
import org.jdbi.v3.core.statement.SqlParser;
import org.jdbi.v3.core.statement.SqlStatements;
import org.jdbi.v3.core.statement.StatementContext;
import org.jdbi.v3.core.statement.StatementException;
import org.jdbi.v3.core.statement.StatementExceptions;
import org.jdbi.v3.core.statement.TemplateEngine;
import org.jdbi.v3.postgres.PostgresPlugin;

/**
 * Opens connections to one database. Each uses the role {@code vt_app}, UTC, and the schema that it was opened for.
 * Thread-safe.
 */
final class Database implements AutoCloseable {
    static final String LIVE = "live";
    private static final int IDLE_CONNECTIONS = 2;
    private static final Set<String> DUPLICATE_STATES = Set.of("42710", "23505");

    /**
     * Shared by all databases of the process for its cache: parsing a statement costs more than running it many times.
     */
    private static final SqlParser PARSER = new ColonPrefixSqlParser();

    private static final TemplateEngine TEMPLATES = new Templates();

    private final Jdbi direct;
    private final Jdbi pooled;
    private final HikariDataSource pool;
    private volatile Runnable beforeReads = () -> {};

    private Database(Jdbi direct, HikariDataSource pool) {
        this.direct = direct;
        this.pool = pool;
        this.pooled = jdbi(Jdbi.create(this::readConnection));
    }

    private Connection readConnection() throws SQLException {
        beforeReads.run();
        return pool.getConnection();
    }

    /** Runs before every read of {@link #views}, on the reader's thread. */
    void beforeReads(Runnable action) {
        beforeReads = action;
    }

    /** Creates or migrates the log's tables as the address' user, then opens the read pool. */
    static Database open(PostgresAddress address, int readConnections) {
        prepare(address);
        HikariConfig config = new HikariConfig();
        config.setDataSource(address.dataSource());
        config.setPoolName("vt-views");
        config.setMaximumPoolSize(readConnections);
        if (readConnections > IDLE_CONNECTIONS) {
            // Each connection is a PostgreSQL process with several MiB of caches.
            config.setMinimumIdle(IDLE_CONNECTIONS);
            config.setIdleTimeout(Duration.ofSeconds(30).toMillis());
        }
        config.setReadOnly(true);
        // Set per session, which saves each read two round trips.
        config.setTransactionIsolation("TRANSACTION_REPEATABLE_READ");
        config.setConnectionTimeout(Duration.ofSeconds(5).toMillis());
        config.setConnectionInitSql(session(LIVE));
        HikariDataSource pool = new HikariDataSource(config);
        return new Database(jdbi(Jdbi.create(address.dataSource())).installPlugin(ViewWrites.plugin()), pool);
    }

    private static Jdbi jdbi(Jdbi jdbi) {
        jdbi.installPlugin(new PostgresPlugin());
        jdbi.configure(
                SqlStatements.class, config -> config.setSqlParser(PARSER).setTemplateEngine(TEMPLATES));
        jdbi.configure(StatementExceptions.class, config -> config.setMessageRendering(Database::withoutArguments));
        return jdbi;
    }

    /** Describes the failure and its statement without the bound values, which may be ciphertext. */
    private static String withoutArguments(StatementException e) {
        StatementContext context = e.getStatementContext();
        return e.getShortMessage() + (context == null ? "" : " [" + context.getRawSql() + "]");
    }

    static String session(String searchPath) {
        return "SET ROLE vt_app; SET TIME ZONE 'UTC'; SET search_path TO " + searchPath;
    }

    private static void prepare(PostgresAddress address) {
        try (Connection connection = address.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            try {
                statement.execute("CREATE ROLE vt_app NOLOGIN NOSUPERUSER NOCREATEDB NOCREATEROLE");
            } catch (SQLException e) {
                // Roles are shared by all databases of a server, so it may already exist.
                if (!DUPLICATE_STATES.contains(e.getSQLState())) {
                    throw e;
                }
            }
            statement.execute("GRANT vt_app TO CURRENT_USER");
            statement.execute("DO $$ BEGIN EXECUTE format('GRANT CREATE ON DATABASE %I TO vt_app',"
                    + " current_database()); END $$");
            Migrations.run(address, statement);
        } catch (SQLException e) {
            throw new EventStoreException("could not prepare the database's role vt_app and the log's tables", e);
        }
    }

    /**
     * Apply accesses rows by key. PostgreSQL would plan a sequential scan for a table that is small and not analyzed
     * when a statement is prepared, and keep that plan as the table grows.
     */
    private static final String BY_KEY = "; SET enable_seqscan = off; SET jit = off";

    /** Opens a dedicated connection outside the pool. The caller must close it. */
    Handle connect(String searchPath) {
        Handle handle = direct.open();
        try {
            handle.execute(session(searchPath) + BY_KEY);
            return handle;
        } catch (RuntimeException e) {
            handle.close();
            throw e;
        }
    }

    /**
     * Prevents view tables from being swapped until the transaction ends. Must be its first statement: LOCK takes no
     * snapshot, so the transaction's snapshot is then no older than the tables that it finds. Because every transaction
     * takes this lock first, readers and a swap cannot deadlock.
     */
    static void holdViews(Handle tx) {
        tx.execute("LOCK TABLE log.view_swap IN ACCESS SHARE MODE");
    }

    /** The exclusive counterpart of {@link #holdViews}. Waits for readers for at most {@code lock_timeout}. */
    static void swapViews(Handle tx) {
        tx.execute("SET LOCAL lock_timeout = '2s'");
        tx.execute("LOCK TABLE log.view_swap IN ACCESS EXCLUSIVE MODE");
    }

    /** The bounded pool of read-only connections on the live views. */
    Jdbi views() {
        return pooled;
    }

    @Override
    public void close() {
        pool.close();
    }

    /** Skips Jdbi's slow template lexer for statements that have neither an {@code <attribute>} nor an escape. */
    private static final class Templates implements TemplateEngine.Parsing {
        private static final Pattern SYNTAX = Pattern.compile("<[^\\s=>]|\\\\");

        private final TemplateEngine standard = new DefinedAttributeTemplateEngine();

        @Override
        public Optional<Function<StatementContext, String>> parse(String sql, ConfigRegistry config) {
            return SYNTAX.matcher(sql).find() ? standard.parse(sql, config) : Optional.of(context -> sql);
        }
    }
}
