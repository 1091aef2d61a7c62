package dev.vt.control.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.postgres.api.DatabaseFeature;
import dev.vt.control.postgres.lifecycle.Services;
import dev.vt.kernel.Json;
import dev.vt.manifest.secrets.SecretBundle;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Settings, roles, extensions and statistics on real PostgreSQL. */
@Tag("roles")
class DatabaseAdministrationTest extends RunningPostgres17 {
    private JsonNode configure(String path, String body) {
        assertThat(shop.client().patch(path + "/settings", Json.parse(body)).code())
                .isEmpty();
        return await(path, database -> database.path("status").asText().equals("ready"));
    }

    private URI url() {
        Services services = server.control().feature(DatabaseFeature.class).services();
        try (SecretBundle secrets = services.apps().secretDelivery.bundle(shop.envId())) {
            return URI.create(new String(
                    requireNonNull(secrets.values().get("DATABASE_URL")).reveal(), UTF_8));
        }
    }

    private Connection connect(String path, String login, String database) throws IOException, SQLException {
        String[] parts = login.split(":", 2);
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port(path) + "/" + database, parts[0], parts[1]);
    }

    private static String query(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute(sql) && statement.getResultSet().next()
                    ? statement.getResultSet().getString(1)
                    : "";
        }
    }

    private String as(String login, String path, String sql) throws IOException, SQLException {
        try (Connection connection = connect(path, login, "app")) {
            return query(connection, sql);
        }
    }

    private String attach(String path) {
        assertThat(shop.client()
                        .put(
                                path + "/attachments/" + shop.envId(),
                                Json.object().put("replace", true))
                        .code())
                .isEmpty();
        await(path, database -> database.at("/attachments/0/ready").asBoolean());
        return url().getUserInfo();
    }

    @Test
    void settingsAreAdoptedRevertedAndCopied() throws Exception {
        String main = create("main");
        node.asSuperuser(instance(main), """
                ALTER SYSTEM SET work_mem = '9MB';
                ALTER SYSTEM SET log_line_prefix = 'it''s \\ %p ';
                SET shop.token = '';
                ALTER SYSTEM SET shop.token = 'confidential';
                ALTER SYSTEM SET shared_preload_libraries = 'pg_stat_statement';
                CREATE COLLATION german (provider = icu, locale = 'de', version = '1');
                CREATE COLLATION unused (provider = icu, locale = 'de', version = '1');
                CREATE TABLE words (word text COLLATE german PRIMARY KEY);
                ALTER ROLE app CREATEDB;
                """);
        JsonNode adopted = await(
                main, database -> database.path("allow_create_database").asBoolean() && database.has("settings_error"));
        assertThat(adopted.path("settings"))
                .isEqualTo(Json.object().put("work_mem", "9MB").put("log_line_prefix", "it's \\ %p "));
        assertThat(adopted.path("settings_error").asText())
                .contains("shared_preload_libraries was reverted", "pg_stat_statement");
        assertThat(server.everyColumn()).doesNotContain("confidential");
        assertThat(server.operator().get("/v1/problems").toString())
                .contains("database_setting_reverted", "ALTER COLLATION public.german REFRESH VERSION")
                .doesNotContain("public.unused");
        node.asSuperuser(instance(main), "REINDEX DATABASE app; ALTER COLLATION public.german REFRESH VERSION");

        JsonNode partly = configure(main, """
                {"settings": {"work_mem": "lots", "shared_buffers": "8GB", "random_page_cost": "1.5"}}""");
        assertThat(partly.path("settings_error").asText())
                .contains("work_mem was reverted", "lots", "MiB of shared memory");
        String shown =
                "SELECT current_setting('work_mem') || current_setting('random_page_cost') || current_setting('log_line_prefix')";
        assertThat(sql(main, shown)).isEqualTo("9MB1.5it's \\ %p ");
        configure(main, "{\"settings\": {\"log_line_prefix\": \"\"}}");
        assertThat(sql(main, "SHOW shop.token")).isEqualTo("confidential");
        assertThat(problems()).doesNotContain("database_");

        // The base backup is older than the settings.
        String copy = restore(main, Json.object().put("name", "copy"), "ready");
        assertThat(sql(copy, shown)).isEqualTo("9MB1.5%m [%p] ");
        assertThat(get(copy).path("settings")).isEqualTo(get(main).path("settings"));

        String before = instance(main);
        shop.client().patch(main + "/settings", Json.parse("{\"settings\": {\"max_connections\": \"120\"}}"));
        await(main, database -> !database.path("instance_id").asText(before).equals(before));
        assertThat(sql(restore(main, Json.object().put("name", "larger"), "ready"), "SHOW max_connections"))
                .isEqualTo("120");
    }

    @Test
    void anAppManagesItsSessionsExtensionsAndTestDatabases() throws Exception {
        String main = create("main");
        String app = attach(main);
        as(app, main, "CREATE EXTENSION vector; CREATE TABLE items AS SELECT '[1,2]'::vector AS v");
        assertThatThrownBy(() -> as(app, main, "CREATE EXTENSION file_fdw")).hasMessageContaining("permission denied");
        assertThatThrownBy(() -> as(app, main, "CREATE DATABASE test_app")).hasMessageContaining("permission denied");

        // The rule of release 6be5845c.
        Path rules = node.home(instance(main)).resolve("run/pg_hba.conf");
        Files.writeString(
                rules, Files.readString(rules).replace("host all postgres all reject\nhost all all", "host all +app"));
        node.asSuperuser(
                instance(main),
                "SELECT pg_reload_conf(); CREATE ROLE reader LOGIN PASSWORD 'made-up' IN ROLE pg_read_all_data");
        assertThatThrownBy(() -> as("reader:made-up", main, "TABLE items"))
                .hasMessageContaining("no pg_hba.conf entry");
        configure(main, "{\"allow_create_database\": true}");
        assertThat(as("reader:made-up", main, "TABLE items")).isEqualTo("[1,2]");
        assertThatThrownBy(() -> as("reader:made-up", main, "DELETE FROM items"))
                .hasMessageContaining("permission denied");
        as(app, main, "CREATE DATABASE test_app");
        try (Connection test = connect(main, app, "test_app")) {
            query(test, "CREATE EXTENSION vector; CREATE TABLE items (v vector)");
        }
        as(app, main, "DROP DATABASE test_app");

        as(app, main, "SELECT pg_sleep(1)");
        try (Connection holder = connect(main, "admin:" + password(main), "app")) {
            String pid = query(holder, "SELECT pg_backend_pid()");
            query(holder, "BEGIN; LOCK items");
            FutureTask<String> waiter = new FutureTask<>(() -> as(app, main, "TABLE items"));
            Thread.ofVirtual().start(waiter);
            JsonNode activity = await(
                    main + "/activity",
                    found -> found.at("/sessions/1/blocked_by/0").asText().equals(pid));
            assertThat(activity.at("/sessions/0/state").asText()).isEqualTo("idle in transaction");
            assertThat(activity.at("/largest_tables/0/name").asText()).isEqualTo("public.items");
            assertThat(activity.path("slowest_queries").findValuesAsText("query"))
                    .contains("SELECT pg_sleep($1)");
            assertThat(activity.toString()).doesNotContain("PASSWORD");
            assertThat(as(app, main, "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE query = 'TABLE items'"))
                    .isEqualTo("t");
            assertThatThrownBy(() -> waiter.get(30, TimeUnit.SECONDS)).hasMessageContaining("canceling statement");
        }
        as(app, main, "ALTER ROLE CURRENT_USER SET statement_timeout = '5s'");
        assertThat(as(app, main, "SHOW statement_timeout")).isEqualTo("5s");
        assertThat(get("/v1/backup-status").path("items")).singleElement().satisfies(row -> {
            assertThat(row.path("kind").asText() + " " + row.path("name").asText())
                    .isEqualTo("database main");
            assertThat(row.hasNonNull("last_backup")).isTrue();
        });
    }

    @Test
    void anAppStaysConnectedThroughARotationASwitchAndARollback() throws Exception {
        String main = create("main");
        String first = attach(main);
        as(first, main, "CREATE TABLE ledger AS SELECT 'a' AS note");
        ObjectNode change = Json.object();
        change.putObject("set")
                .putObject("DATABASE_URL")
                .put("base64", Base64.getEncoder().encodeToString((url() + "&pool=5").getBytes(UTF_8)));
        shop.client().patch(shop.env() + "/secrets", change);
        // This process does not receive the secret, so its instance remains as if a rollout were stuck.
        shop.deployed("one", """
                schema_version = "v1"
                [processes.worker]
                command = ["work"]
                resources.memory = "256Mi"
                secrets.only = []
                """);
        await(shop.env() + "/instances", list -> !list.path("items").isEmpty());

        assertThat(shop.client()
                        .send("POST", main + "/attachments/" + shop.envId() + "/rotate", null)
                        .code())
                .isEmpty();
        await(main, database -> database.at("/attachments/0/ready").asBoolean());
        assertThat(url().getUserInfo()).isNotEqualTo(first);
        assertThat(url().getQuery()).endsWith("&pool=5");
        assertThat(as(first, main, "TABLE ledger") + as(url().getUserInfo(), main, "TABLE ledger"))
                .isEqualTo("aa");
        shop.client().post(shop.env() + "/restarts", Json.object());
        await(main, database -> !database.at("/attachments/0/rotating").asBoolean());

        String policy = shop.app() + "/preview-policy";
        assertThat(shop.client()
                        .patch(
                                policy,
                                Json.object()
                                        .put("database_id", get(main).path("id").asText()))
                        .code())
                .isEmpty();
        String copy = restore(main, Json.object().put("name", "copy").put("current", true), "ready");
        assertThatThrownBy(() -> as(first, main, "TABLE ledger"))
                .hasMessageContaining("password authentication failed");
        attach(copy);
        assertThat(get(policy).at("/settings/database/source_id"))
                .isEqualTo(get(copy).path("id"));
        for (int number : List.of(1, 2)) {
            assertThat(shop.client()
                            .post(
                                    shop.env() + "/secrets/rollback",
                                    Json.object().put("number", number))
                            .code())
                    .isEmpty();
            assertThat(as(url().getUserInfo(), copy, "TABLE ledger")).isEqualTo("a");
        }
    }

    @Test
    void anUpgradeToAnImageThatCannotBePulledIsReverted() {
        server.images().putPostgres("registry.test/postgres:17", 17);
        server.images().putPostgres("registry.test/postgres:17-damaged", 17);
        String main = create("main");
        String before = instance(main);
        node.startsInstancesAs("booting");
        shop.client().post(main + "/upgrade", Json.object().put("image", "registry.test/postgres:17-damaged"));
        await(main, _ -> !node.running().isEmpty() && !node.running().contains(before));
        node.fail(node.running().getFirst(), "image_pull_failed");
        JsonNode reverted = await(main, database -> database.has("upgrade_error"));
        assertThat(reverted.path("upgrade_error").asText()).contains("17-damaged was reverted", "image_pull_failed");
        assertThat(get(main).path("image").asText()).isEqualTo("registry.test/postgres:17");
    }

    @Test
    void anUpgradeToAnUnusableImageIsReverted() throws Exception {
        server.images().putPostgres("registry.test/postgres:17", 17);
        server.images().putPostgres("registry.test/postgres:17-alpine", 17);
        String main = create("main");
        String before = instance(main);
        assertThat(shop.client().post(main + "/upgrade", Json.object()).receiptStatus())
                .isEqualTo("unchanged");
        shop.client().post(main + "/upgrade", Json.object().put("image", "registry.test/postgres:17-alpine"));
        await(main, database -> !database.path("instance_id").asText(before).equals(before));
        // What start.sh reports in such an image.
        Files.writeString(node.home(instance(main)).resolve("run/unusable"), "its user postgres has the id 70");
        JsonNode reverted = await(main, database -> database.has("upgrade_error"));
        assertThat(reverted.path("upgrade_error").asText()).contains("17-alpine was reverted", "the id 70");
        assertThat(get(main).path("image").asText()).isEqualTo("registry.test/postgres:17");
        assertThat(problems()).contains("database_upgrade_reverted");
    }
}
