package dev.vt.eventlog.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.testkit.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MigrationsTest {
    @Test
    void everyFileIsInTheDigest() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("../eventlog/src/main/resources/dev/vt/eventlog/migrations"))) {
            assertThat(files.map(file -> file.getFileName().toString()).sorted())
                    .containsExactlyElementsOf(Migrations.FILES);
        }
    }

    @Test
    void anEmptyDatabaseIsMigratedAndSaysByWhat() throws SQLException {
        try (TestDatabase database = TestDatabase.createEmpty();
                Connection connection = database.address().dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            assertThat(Migrations.isCurrent(statement)).isFalse();

            Database.open(database.address(), 1).close();

            assertThat(Migrations.isCurrent(statement)).isTrue();
            assertThat(events(statement)).isZero();
        }
    }

    /** The schema comment is one that another version would leave. */
    @Test
    void aDatabaseWithAnotherDigestIsMigratedAgain() throws SQLException {
        try (TestDatabase database = TestDatabase.create();
                Connection connection = database.address().dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("COMMENT ON SCHEMA log IS 'migrations of another program'");
            assertThat(Migrations.isCurrent(statement)).isFalse();

            Database.open(database.address(), 1).close();

            assertThat(Migrations.isCurrent(statement)).isTrue();
        }
    }

    private static long events(Statement statement) throws SQLException {
        try (ResultSet count = statement.executeQuery("SELECT count(*) FROM log.events")) {
            count.next();
            return count.getLong(1);
        }
    }
}
