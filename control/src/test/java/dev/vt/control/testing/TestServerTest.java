package dev.vt.control.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.eventlog.store.EventStore;
import dev.vt.testkit.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class TestServerTest {
    @RegisterExtension
    final TestServer server = TestServer.still();

    @Test
    void verificationFindsAViewThatLostItsRows() throws InterruptedException, SQLException {
        server.bootstrapped();
        server.verify();
        EventStore store = server.control().store().store();
        assertThat(store.verifyIn(TestDatabase.REPLAY_SCHEMA).digests())
                .isEqualTo(store.verify().digests());

        server.skipVerification();
        try (Connection connection = server.database().address().dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("TRUNCATE live.orgs");
        }

        assertThatThrownBy(server::verify).hasMessageContaining("view orgs of");
    }
}
