package dev.vt.control.postgres;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.images.DurableFiles;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Empties, damages and removes the backup store of a running database. */
@Tag("roles")
class DatabaseStoreTest extends RunningDatabases {
    @Override
    Path binaries() throws IOException {
        return LocalNode.installedBinaries();
    }

    @Test
    void lostBackupsLeaveTheWindowAndAreReplaced() throws Exception {
        String main = create("main");
        sql(main, "CREATE TABLE ledger AS SELECT 'a' AS note");
        Instant damaged = Instant.now();
        Files.delete(objects(main, "wal").getLast());
        assertThat(shop.client()
                        .send("POST", main + "/backup", null)
                        .resource()
                        .at("/backup/base_pending")
                        .asBoolean())
                .isTrue();
        assertThat(since(await(
                        main, database -> !database.at("/backup/base_pending").asBoolean())))
                .isAfter(damaged);
        assertThat(problems()).contains("database_backup_lost");
        assertThat(node.lastSegmentBytes()).isBetween(8 << 10, 64 << 10);

        Instant emptied = Instant.now();
        DurableFiles.deleteTree(store.resolve("postgres"));
        server.advance(Duration.ofMinutes(1));
        await(main, database -> !database.at("/backup/restorable_since").isTextual());
        assertThat(since(await(
                        main,
                        database -> database.at("/backup/restorable_since").isTextual())))
                .isAfter(emptied);
        assertThat(rows(restore(main, Json.object().put("name", "copy"), "ready")))
                .isEqualTo("a");
    }

    @Test
    void withoutAStoreWalIsDeletedAndTheOldBackupsReturnWithIt() throws Exception {
        String main = create("main");
        Instant since = since(get(main));
        String instance = get(main).path("instance_id").asText();
        setStores(1);
        String churn = "SELECT pg_current_xact_id(); SELECT pg_switch_wal();";
        node.asSuperuser(instance, churn.repeat(3));
        await(main, database -> !database.at("/backup/restorable_since").isTextual());
        Path status = node.home(instance).resolve("data/pg_wal/archive_status");
        await(main, _ -> Stream.of(requireNonNull(status.toFile().list())).noneMatch(name -> name.endsWith(".ready")));
        node.asSuperuser(instance, "CHECKPOINT");
        assertThat(problems()).contains("database_not_backed_up").doesNotContain("database_backup_");

        setStores(2, "main=dir:" + store);
        server.advance(Duration.ofMinutes(1));
        assertThat(since(await(main, database -> database.at("/backup/gaps").size() == 1)))
                .isEqualTo(since);
        assertThat(problems()).doesNotContain("database_");
    }

    private void setStores(int revision, String... stores) {
        ObjectNode config = Json.object();
        Stream.of(stores)
                .forEach(config.putObject("document").putObject("backup").putArray("stores")::add);
        assertThat(server.operator()
                        .ifMatch(revision)
                        .put("/v1/cluster/config", config)
                        .code())
                .isEmpty();
    }

    private static Instant since(JsonNode database) {
        return Instant.parse(database.at("/backup/restorable_since").asText());
    }
}
