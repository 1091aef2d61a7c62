package dev.vt.control.cluster.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests creating and verifying control plane backups through the API. */
class ClusterBackupsTest {
    private static final String PATH = "/v1/cluster/backups";

    @RegisterExtension
    final TestServer server = new TestServer();

    private JsonNode finished(String id) throws InterruptedException {
        Instant deadline = Instant.now().plus(Duration.ofSeconds(30));
        while (true) {
            long head = server.control().store().head();
            JsonNode backup = server.operator().get(PATH + "/" + id).json();
            if (!backup.path("status").asText().equals("requested")) {
                return backup;
            }
            assertThat(Instant.now()).isBefore(deadline);
            server.control().store().await(head + 1, Duration.ofMillis(200));
        }
    }

    private String summary() throws InterruptedException {
        String id = server.operator().post(PATH, Json.object()).id();
        assertThat(finished(id).path("status").asText()).isEqualTo("succeeded");
        return id;
    }

    private Path directory() {
        return server.dataDir().resolve("backups");
    }

    private List<String> files() throws IOException {
        try (Stream<Path> list = Files.list(directory())) {
            return list.map(path -> path.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void aBackupIsCreatedAndPassesVerification() throws InterruptedException, IOException {
        TestReply asked = server.operator().post(PATH, Json.object().put("note", "before the upgrade"));
        assertThat(asked.status()).isEqualTo(202);
        assertThat(asked.json().at("/receipt/wait/kind").asText()).isEqualTo("cluster_backup");

        JsonNode backup = finished(asked.id());

        assertThat(backup.path("status").asText()).isEqualTo("succeeded");
        assertThat(backup.path("note").asText()).isEqualTo("before the upgrade");
        assertThat(backup.path("server_id"))
                .isEqualTo(server.operator().get("/v1/cluster").json().path("server_id"));
        Path file = directory().resolve(asked.id() + ".vtbackup");
        assertThat(Files.size(file)).isEqualTo(backup.path("size_bytes").asLong());
        assertThat(Files.getPosixFilePermissions(file)).hasSize(2);
        JsonNode verified = server.operator()
                .send("POST", PATH + "/" + asked.id() + "/verify", null)
                .json();
        assertThat(verified.path("differences")).isEmpty();
        assertThat(verified.path("clean").asBoolean()).isTrue();
        assertThat(files()).containsExactly(asked.id() + ".vtbackup");
    }

    @Test
    void verificationReportsAModifiedOrMissingFile() throws InterruptedException, IOException {
        String id = summary();
        Path file = directory().resolve(id + ".vtbackup");
        Files.write(file, new byte[] {0}, StandardOpenOption.APPEND);
        assertThat(server.operator()
                        .send("POST", PATH + "/" + id + "/verify", null)
                        .json()
                        .path("clean")
                        .asBoolean())
                .isFalse();

        Files.delete(file);

        JsonNode gone = server.operator()
                .send("POST", PATH + "/" + id + "/verify", null)
                .json();
        assertThat(gone.path("clean").asBoolean()).isFalse();
        assertThat(gone.path("differences").get(0).asText()).isEqualTo("the backup file is missing");
    }

    @Test
    void onlyTheNewestFilesAreKept() throws InterruptedException, IOException {
        ObjectNode config = Json.object();
        config.putObject("document").putObject("backup").put("control_plane_keep_last", 2);
        assertThat(server.operator()
                        .ifMatch(0)
                        .put("/v1/cluster/config", config)
                        .status())
                .isEqualTo(200);
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            ids.add(summary());
        }

        Instant deadline = Instant.now().plus(Duration.ofSeconds(30));
        while (files().size() > 2) {
            assertThat(Instant.now()).isBefore(deadline);
            server.control().store().await(server.control().store().head() + 1, Duration.ofMillis(100));
        }

        assertThat(files()).containsExactly(ids.get(1) + ".vtbackup", ids.get(2) + ".vtbackup");
        assertThat(server.operator()
                        .get(PATH + "/" + ids.get(0))
                        .json()
                        .path("status")
                        .asText())
                .isEqualTo("pruned");
        assertThat(server.operator().get(PATH + "?status=succeeded").json().path("items"))
                .hasSize(2);
        assertThat(server.operator()
                        .send("POST", PATH + "/" + ids.get(0) + "/verify", null)
                        .code())
                .isEqualTo("invalid_state");
    }
}
