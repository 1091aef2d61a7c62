package dev.vt.control.sites.backup;

import static dev.vt.control.testing.FakeHosts.failing;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.testing.FakeHosts;
import dev.vt.control.testing.People;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestSites;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Backups, restores, uploads and imports through the API, with real restic and fake hosts. */
class SiteBackupsTest {
    @RegisterExtension
    static final TestServer server = new TestServer();

    private static final byte[] ARCHIVE = "the archive of the shop".getBytes(UTF_8);

    private TestSites sites;
    private TestClient client;
    private FakeHosts hosts;
    private String org;
    private String shop;

    @BeforeEach
    void createSite() {
        sites = TestSites.on(server);
        client = sites.client();
        hosts = sites.hosts();
        org = sites.org();
        shop = sites.site("shop");
        hosts.onSend("export", ARCHIVE);
        client.patch(
                shop + "/backup-schedule", Json.object().put("frequency", "off").put("retention_days", 1));
    }

    private JsonNode backups(String query) {
        return sites.get(org + "/site-backups?" + query).path("items");
    }

    private int cleanUp() {
        return sites.succeed(client.send("POST", shop + "/backup-cleanup", null))
                .at("/result/deleted")
                .asInt();
    }

    private String upload(String orgPath, String name, String... parts) {
        ObjectNode body = Json.object().put("name", name);
        for (String part : parts) {
            TestReply added = client.header("Content-Type", "application/octet-stream")
                    .send("POST", orgPath + "/site-uploads/parts", part.getBytes(UTF_8));
            body.withArrayProperty("parts").add(added.json().path("id"));
        }
        return client.post(orgPath + "/site-uploads", body).json().path("id").asText();
    }

    private static ObjectNode importOf(String uploadId) {
        ObjectNode body = Json.object().put("confirm", "shop").put("skip_backup", true);
        body.putArray("upload_ids").add(uploadId);
        return body;
    }

    @Test
    void aBackupIsDownloadedRestoredAndExpiredOnlyWhenANewerOneExists() {
        String id = sites.succeed(client.post(shop + "/backups", Json.object()))
                .at("/result/backup_id")
                .asText();
        String archive = org + "/site-backups/" + id + "/archive";
        assertThat(client.get(archive).body()).isEqualTo(ARCHIVE);
        assertThat(sites.get(org + "/audit?action=site_backups.download").path("items"))
                .hasSize(1);
        server.advance(Duration.ofHours(25));
        assertThat(cleanUp()).isZero();

        ObjectNode restore = Json.object().put("backup_id", id);
        hosts.onQuery("newer_data", failing(Failure.of("database_unavailable", "MariaDB is down", null)));
        assertThat(client.post(shop + "/restore-preview", restore)
                        .json()
                        .path("count_error")
                        .asText())
                .isEqualTo("MariaDB is down");
        assertThat(client.post(shop + "/restore", restore.put("confirm", "blog"))
                        .code())
                .isEqualTo("invalid_argument");
        hosts.onSend("export", "newer content".getBytes(UTF_8));
        JsonNode job = sites.succeed(client.post(shop + "/restore", restore.put("confirm", "shop")));
        assertThat(hosts.received("backup.tar")).contains(ARCHIVE);
        assertThat(sites.get(shop).path("current_release_id")).isEqualTo(job.at("/params/release_id"));
        assertThat(backups("reason=restore").path(0).path("id")).isEqualTo(job.at("/result/safety_backup_id"));

        sites.await(
                org + "/site-backups?include_deleted=true&status=expired",
                page -> page.at("/items/0/deleted_at").isTextual());
        assertThat(client.get(archive).code()).isEqualTo("backup_not_usable");
        assertThat(backups("status=completed")).hasSize(1);
    }

    @Test
    void theScheduleQueuesABackupAndAFailedJobFailsIt() {
        hosts.onQuery("data_size", failing(Failure.of("disk_full", "the disk is full", null)));
        client.patch(
                shop + "/backup-schedule",
                Json.object().put("frequency", "hourly").put("scope", "db"));
        server.advance(Duration.ofMinutes(61));
        // The end of any job wakes the reconciler before its period.
        cleanUp();
        JsonNode failed = sites.await(
                        org + "/site-backups?status=failed",
                        page -> page.has("items") && !page.path("items").isEmpty())
                .at("/items/0");
        assertThat(List.of("reason", "scope", "error"))
                .map(field -> failed.path(field).asText())
                .containsExactly("scheduled", "db", "the disk is full");
    }

    @Test
    void aSiteIsNotDeletedWhenItsFinalBackupFails() {
        hosts.onQuery("data_size", failing(Failure.of("database_unavailable", "MariaDB is down", null)));
        JsonNode job = sites.finish(
                client.delete(org + "/sites/" + sites.get(shop).path("site_id").asText()));
        assertThat(job.at("/error/message").asText()).contains("nothing was changed", "MariaDB is down");
        assertThat(hosts.requests("site_delete")).isEmpty();
        assertThat(sites.get(shop).path("state").asText()).isEqualTo("active");
    }

    @Test
    void anUploadReachesTheHostInOrderAndOnlyInItsOwnOrg() {
        String otherOrg = "/v1/orgs/"
                + client.post("/v1/orgs", Json.object().put("name", "other-uploader"))
                        .id();
        assertThat(client.post(shop + "/import", importOf(upload(otherOrg, "site.zip", "secret")))
                        .code())
                .isEqualTo("upload_unknown");

        ObjectNode request = importOf(upload(org, "site.zip", "first ", "second ", "first "));
        TestClient developer =
                People.member(server, "developer@example.com", "developer").token(List.of("sites:write"), null);
        assertThat(developer.post(shop + "/import", request).code()).isEqualTo("insufficient_scope");
        sites.succeed(client.post(shop + "/import", request));
        assertThat(hosts.received("upload-0")).contains("first second first ".getBytes(UTF_8));
        assertThat(hosts.requests("site_import")
                        .getFirst()
                        .at("/params/file_names/0")
                        .asText())
                .isEqualTo("site.zip");
    }

    @Test
    void thePolicyChangesTheScheduleAndADrillReadsTheBackup() {
        String policy = shop + "/backup-policy";
        assertThat(client.patch(policy, Json.object().put("every_seconds", 7200))
                        .code())
                .isEqualTo("invalid_argument");
        client.patch(
                policy,
                Json.object()
                        .put("hour_utc", 9)
                        .put("keep_days", 5)
                        .put("keep_last", 2)
                        .put("scope", "db"));
        JsonNode schedule = sites.get(shop + "/backup-schedule");
        assertThat(List.of("frequency", "hour_utc", "retention_days", "scope"))
                .map(field -> schedule.path(field).asText())
                .containsExactly("off", "9", "5", "db");
        assertThat(sites.get(policy).at("/policy/keep_last").asInt()).isEqualTo(2);

        String id = sites.succeed(client.post(shop + "/backups", Json.object()))
                .at("/result/backup_id")
                .asText();
        String drill = client.post(shop + "/backup-drills", Json.object()).id();
        JsonNode done = sites.await(shop + "/backup-drills/" + drill, each -> each.has("ended_at"));
        assertThat(done.path("status").asText()).isEqualTo("succeeded");
        assertThat(done.path("backup_id").asText()).isEqualTo(id);
        assertThat(sites.get(policy).at("/last_drill/id").asText()).isEqualTo(drill);
    }
}
