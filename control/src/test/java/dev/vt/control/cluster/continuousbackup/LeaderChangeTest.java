package dev.vt.control.cluster.continuousbackup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.server.Catalogue;
import dev.vt.control.storage.volumebackup.BackupStores;
import dev.vt.control.testing.RaftServers;
import dev.vt.kernel.Json;
import dev.vt.testkit.TestDatabase;
import io.grpc.Server;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("matrix")
class LeaderChangeTest extends RaftServers {
    private static void awaitStored(Server server) {
        await("the store is current at " + server.id, () -> {
            JsonNode status = server.get("/v1/cluster/continuous-backup");
            return status.path("state").asText().equals("current")
                    && status.path("last_event_id").equals(status.path("head_event_id"));
        });
    }

    private static void createOrg(Server server, String name) {
        await(
                "org " + name,
                () -> server.send("POST", "/v1/orgs", Json.object().put("name", name))
                                .statusCode()
                        == 201);
    }

    @Test
    void theStoreHasWhatBothLeadersCommitted() throws Exception {
        Server first = founded("a");
        joined("b", first);
        joined("c", first);
        await("three voters", () -> voters(first) == 3);
        Path root = Files.createDirectory(directory.resolve("store"));
        ObjectNode config = Json.object();
        config.putObject("document")
                .putObject("backup")
                .put("segment_every_seconds", 1)
                .putArray("stores")
                .add("main=dir:" + root);
        assertThat(first.send(
                                "PUT",
                                "/v1/cluster/config",
                                config,
                                "content-type",
                                "application/json",
                                "if-match",
                                "\"1\"")
                        .statusCode())
                .isEqualTo(200);
        awaitStored(leader());

        Server former = leader();
        createOrg(former, "before");
        former.close();
        Server next =
                servers.stream().filter(server -> server != former).findFirst().orElseThrow();
        createOrg(next, "after");
        awaitStored(next);
        createOrg(next, "in-a-segment");
        await(
                "it has the org",
                () -> next.get("/v1/orgs?name=in-a-segment").path("items").size() == 1);
        long head = next.store().events().head();
        servers.stream().filter(server -> server != former).forEach(LeaderChangeTest::awaitStored);

        try (ObjectStore store = ObjectStore.of(BackupStores.directory("main", root.toString()), Clock.systemUTC());
                TestDatabase restored = TestDatabase.createEmpty()) {
            StoredBackup backup = new StoredBackup(
                    store,
                    StoredBackup.clusters(store).getFirst(),
                    MasterKeyFile.open(next.dataDir.resolve("master.key")),
                    directory,
                    Clock.systemUTC());
            List<Chain.Piece> pieces = backup.select(Long.MAX_VALUE);
            assertThat(pieces).hasSizeGreaterThan(1);
            assertThat(backup.readLog(pieces, restored.address(), Long.MAX_VALUE)
                            .lastEventId())
                    .isGreaterThanOrEqualTo(head);
            assertThat(Catalogue.of(directory).replay(restored.address()).differences())
                    .isEmpty();
        }
    }
}
