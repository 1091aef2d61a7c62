package dev.vt.eventlog.store;

import dev.vt.eventlog.postgres.PostgresAddress;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import org.flywaydb.core.Flyway;

/**
 * Migrates the log's tables. A comment on their schema records a digest of the applied migration files. If it matches,
 * start-up skips Flyway, which would need several connections to reach the same conclusion.
 */
final class Migrations {
    private static final String DIRECTORY = "dev/vt/eventlog/migrations";
    /** All files in {@link #DIRECTORY}, in order. */
    static final List<String> FILES = List.of("V001__log.sql", "V002__raft.sql");

    private static final String MADE_BY = "migrations " + digest();

    private Migrations() {}

    /** @param statement a statement on a connection of the address's user */
    static void run(PostgresAddress address, Statement statement) throws SQLException {
        if (isCurrent(statement)) {
            return;
        }
        Flyway.configure()
                .dataSource(address.dataSource())
                .schemas("log")
                .defaultSchema("log")
                .locations("classpath:" + DIRECTORY)
                .loggers("slf4j")
                .load()
                .migrate();
        statement.execute("COMMENT ON SCHEMA log IS '" + MADE_BY + "'");
    }

    static boolean isCurrent(Statement statement) throws SQLException {
        try (ResultSet comment =
                statement.executeQuery("SELECT obj_description(to_regnamespace('log'), 'pg_namespace')")) {
            return comment.next() && MADE_BY.equals(comment.getString(1));
        }
    }

    private static String digest() {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (String file : FILES) {
                try (InputStream in = Migrations.class.getResourceAsStream("/" + DIRECTORY + "/" + file)) {
                    if (in == null) {
                        throw new IllegalStateException("no migration " + file);
                    }
                    digest.update(file.getBytes(StandardCharsets.UTF_8));
                    digest.update(in.readAllBytes());
                }
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the migrations", e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
