package dev.vt.control.postgres;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.testing.TestReply;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs databases on real PostgreSQL, from their creation to the expiry of their backups. */
@Tag("roles")
class DatabaseLifecycleTest extends RunningDatabases {
    @Override
    Path binaries() throws IOException {
        return LocalNode.installedBinaries();
    }

    @Test
    void aRestoreHasExactlyTheCommitsBeforeItsTime() throws Exception {
        String main = create("main");
        sql(main, "CREATE TABLE ledger AS SELECT 'a' AS note");
        // The fork's base backup then has more than one part.
        sql(main, "CREATE TABLE filler AS SELECT repeat('x', 1500) FROM generate_series(1, 35000)");
        Instant between = Instant.now();
        sql(main, "INSERT INTO ledger VALUES ('b')");

        String fork = restore(
                main,
                Json.object()
                        .put("name", "fork")
                        .put("current", true)
                        .put("scrub_sql", "UPDATE ledger SET note = upper(note); -- done"),
                "ready");
        assertThat(rows(fork)).isEqualTo("A,B");
        assertThat(password(fork)).isNotEqualTo(password(main));
        assertThat(rows(restore(main, Json.object().put("name", "earlier").put("time", between.toString()), "ready")))
                .isEqualTo("a");

        await(fork, database -> database.at("/backup/restorable_since").isTextual());
        assertThat(objects(fork, "base")).hasSize(2);
        String second = restore(fork, Json.object().put("name", "second"), "ready");
        assertThat(rows(second) + sql(second, "SELECT count(*) FROM filler")).isEqualTo("A,B35000");

        String broken = restore(main, Json.object().put("name", "broken").put("scrub_sql", "\\! true"), "failed");
        assertThat(get(broken).path("detail").asText()).contains("syntax error");
        String quoting = restore(
                main,
                Json.object().put("name", "quoting").put("scrub_sql", "SELECT (note || '-private')::int FROM ledger"),
                "failed");
        assertThat(get(quoting).path("detail").asText())
                .contains("SQLSTATE 22P02")
                .doesNotContain("-private");
        assertThat(problems()).contains("database_failed");
        for (String outside : List.of("2001-01-01T00:00:00Z", "2999-01-01T00:00:00Z")) {
            TestReply refused = shop.client()
                    .post(main + "/restore", Json.object().put("name", "never").put("time", outside));
            assertThat(refused.code()).isEqualTo("backup_not_usable");
        }
    }

    @Test
    void anUnreachableStoreLosesNothingAndADrillFindsDamage() throws Exception {
        String main = create("main");
        Path away = Files.move(store, temporary.resolve("away"));
        sql(main, "CREATE TABLE ledger AS SELECT 'a' AS note");
        Instant written = Instant.now();
        assertThat(restorableTo(written)
                        .test(await(
                                main, database -> database.at("/backup/error").isTextual())))
                .isFalse();
        assertThat(problems()).contains("database_backup_failed");
        Files.move(away, store);
        await(main, restorableTo(written));
        assertThat(problems()).doesNotContain("database_");
        assertThat(drill(main).path("status").asText()).isEqualTo("succeeded");

        // One valid object in the place of another.
        List<Path> wal = objects(main, "wal");
        Files.copy(wal.getFirst(), wal.getLast(), StandardCopyOption.REPLACE_EXISTING);
        assertThat(drill(main).path("detail").asText()).contains("is corrupt");
        Files.delete(wal.getLast());
        assertThat(drill(main).path("detail").asText())
                .contains("recovery ended before configured recovery target was reached");
        assertThat(problems()).contains("database_drill_failed");
        await(shop.org() + "/databases", list -> list.path("items").size() == 1);
    }

    private JsonNode drill(String path) {
        assertThat(shop.client().send("POST", path + "/drill", null).status()).isEqualTo(201);
        return await(
                        path,
                        database -> !database.at("/last_drill/status").asText().equals("running"))
                .path("last_drill");
    }

    @Test
    void anImportIsCompleteOrChangesNothing() throws Exception {
        String source = create("source");
        String target = create("target");
        sql(source, "CREATE EXTENSION citext; CREATE TABLE ledger AS SELECT 'a'::citext AS note");
        String address = "@127.0.0.1:" + port(source) + "/app";

        assertThat(importInto(target, "postgres://admin:wrong-secret" + address)
                        .path("detail")
                        .asText())
                .contains("password authentication failed");
        assertThat(problems()).contains("database_import_failed");
        assertThat(importInto(target, "postgres://admin:" + password(source) + address)
                        .toString())
                .contains("succeeded");
        assertThat(rows(target)).isEqualTo("a");
        assertThat(importInto(target, "postgres://admin:" + password(source) + address)
                        .path("detail")
                        .asText())
                .contains("not empty");
        assertThat(server.everyColumn()).doesNotContain("wrong-secret", password(source));
    }

    private JsonNode importInto(String path, String url) {
        assertThat(shop.client()
                        .post(path + "/import", Json.object().put("url", url))
                        .status())
                .isEqualTo(200);
        return await(
                        path,
                        database -> !database.at("/last_import/status").asText().equals("running"))
                .path("last_import");
    }

    @Test
    void backupsExpireAndOutliveTheirDatabase() throws Exception {
        String main = create("main");
        String attachment = main + "/attachments/" + shop.envId();
        shop.client().put(attachment, Json.object());
        await(main, database -> database.at("/attachments/0/ready").asBoolean());
        assertThat(sql(main, "SELECT count(*) FROM pg_roles WHERE rolname ~ '^pgrole' AND NOT rolsuper"))
                .isEqualTo("1");
        shop.client().delete(attachment);

        Path bases = store.resolve("postgres/" + get(main).path("id").asText() + "/base");
        Path firstBase = objects(main, "base").getFirst();
        Path firstSegment = objects(main, "wal").getFirst();
        // The node must send a heartbeat between the jump of the clock and the drill.
        Instant created = Instant.parse(get(main).path("created_at").asText());
        server.advance(
                Duration.between(server.now(), created.plus(Duration.ofDays(1)).minusSeconds(6)));
        await(main, database -> database.at("/last_drill/status").asText().equals("succeeded"));
        await(main, _ -> requireNonNull(bases.toFile().list()).length == 2);
        assertThat(firstBase).exists();
        assertThat(sql(main, "SELECT count(*) FROM pg_roles WHERE rolname ~ '^pgrole'"))
                .isEqualTo("0");
        server.advance(Duration.ofHours(25));
        await(main, _ -> !Files.exists(firstBase) && !Files.exists(firstSegment));

        sql(main, "CREATE TABLE ledger AS SELECT 'last' AS note");
        shop.client().delete(main);
        await(main, database -> database.path("status").asText().equals("deleted"));
        String project =
                shop.org() + "/projects/" + get(main).path("project_id").asText();
        assertThat(shop.client().post(project + "/deletion", Json.object()).code())
                .isEmpty();
        String other = shop.client()
                .post(shop.org() + "/projects", Json.object().put("name", "other"))
                .id();
        assertThat(rows(restore(main, Json.object().put("name", "main").put("project_id", other), "ready")))
                .isEqualTo("last");

        server.advance(Duration.ofDays(8));
        await(main, database -> !database.at("/backup/restorable_since").isTextual());
        assertThat(objects(main, "")).isEmpty();
    }

    @Test
    void aDatabaseReturnsInPlaceAfterEachLossOfItsNode() throws Exception {
        String main = create("main");
        String password = password(main);
        sql(main, "CREATE TABLE ledger (note text)");
        for (String note : List.of("a", "b")) {
            sql(main, "INSERT INTO ledger VALUES ('" + note + "')");
            await(main, restorableTo(Instant.now()));
            String lost = node.id();
            node.close();
            server.nodeIsLost(lost);
            node = new LocalNode(server, binaries(), "node-" + note);

            String restore = "/v1/nodes/" + lost + "/restore";
            assertThat(server.operator().send("POST", restore, null).status()).isEqualTo(200);

            await(
                    main,
                    database -> database.path("status").asText().equals("ready")
                            && server.operator()
                                    .get(restore)
                                    .json()
                                    .findValuesAsText("status")
                                    .equals(List.of("restored")));
        }
        assertThat(rows(main)).isEqualTo("a,b");
        assertThat(password(main)).isEqualTo(password);
    }
}
