package dev.vt.control.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The fixture of tests that run databases on real PostgreSQL: a server, a backup store and a {@link LocalNode}. */
@SuppressWarnings("NullAway.Init")
abstract class RunningDatabases {
    @RegisterExtension
    final TestServer server = new TestServer();

    @TempDir
    Path temporary;

    Path store;
    Shop shop;
    LocalNode node;

    /** Returns the directory with the programs of PostgreSQL. */
    abstract Path binaries() throws IOException;

    @BeforeEach
    void start() throws IOException {
        store = Files.createDirectory(temporary.resolve("store"));
        shop = Shop.on(server);
        node = new LocalNode(server, binaries());
        server.images().put("registry.test/postgres:17", "postgres");
        ObjectNode config = Json.object();
        ObjectNode document = config.putObject("document");
        document.putObject("backup").putArray("stores").add("main=dir:" + store);
        document.putObject("postgres").put("image", "registry.test/postgres:17").put("restore_window_days", 1);
        assertThat(server.operator()
                        .ifMatch(0)
                        .put("/v1/cluster/config", config)
                        .status())
                .isEqualTo(200);
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        node.close();
    }

    String path(TestReply created) {
        assertThat(created.status()).as("%s", created).isEqualTo(201);
        return shop.org() + "/databases/" + created.id();
    }

    String create(String name) {
        String project = shop.client().get(shop.app()).json().path("project_id").asText();
        String path = path(shop.client()
                .post(
                        shop.org() + "/databases",
                        Json.object()
                                .put("project_id", project)
                                .put("name", name)
                                .put("disk_bytes", 1 << 30)));
        await(path, database -> database.at("/backup/restorable_since").isTextual());
        return path;
    }

    String restore(String source, ObjectNode body, String status) {
        String path = path(shop.client().post(source + "/restore", body));
        await(path, database -> !database.path("status").asText().equals("creating"));
        assertThat(get(path).path("status").asText()).as("%s", get(path)).isEqualTo(status);
        return path;
    }

    JsonNode get(String path) {
        return shop.client().get(path).json();
    }

    JsonNode await(String path, Predicate<JsonNode> condition) {
        long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        for (JsonNode found = get(path); ; found = get(path)) {
            if (condition.test(found)) {
                return found;
            }
            assertThat(System.nanoTime() - deadline)
                    .as("timed out at %s", found)
                    .isNegative();
            LockSupport.parkNanos(Duration.ofMillis(300).toNanos());
        }
    }

    int port(String path) throws IOException {
        return node.port(get(path).path("instance_id").asText());
    }

    String password(String path) {
        return shop.client()
                .send("POST", path + "/password", null)
                .json()
                .path("password")
                .asText();
    }

    /** Returns the first value of the last result. */
    String sql(String path, String sql) throws IOException, SQLException {
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:postgresql://127.0.0.1:" + port(path) + "/app", "admin", password(path));
                Statement statement = connection.createStatement()) {
            return statement.execute(sql) && statement.getResultSet().next()
                    ? statement.getResultSet().getString(1)
                    : "";
        }
    }

    String rows(String path) throws IOException, SQLException {
        return sql(path, "SELECT string_agg(note, ',' ORDER BY note) FROM ledger");
    }

    static Predicate<JsonNode> restorableTo(Instant time) {
        return database ->
                Instant.parse(database.at("/backup/restorable_until").asText()).isAfter(time);
    }

    List<Path> objects(String path, String kind) throws IOException {
        try (Stream<Path> files = Files.walk(store.resolve("postgres"))) {
            return files.filter(Files::isRegularFile)
                    .filter(file ->
                            file.toString().contains(get(path).path("id").asText() + "/" + kind))
                    .sorted()
                    .toList();
        }
    }

    String problems() {
        return server.operator()
                .get("/v1/problems")
                .json()
                .findValuesAsText("code")
                .toString();
    }
}
