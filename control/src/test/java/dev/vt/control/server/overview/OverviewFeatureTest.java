package dev.vt.control.server.overview;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.testing.FakeHosts;
import dev.vt.control.testing.People;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestSites;
import dev.vt.kernel.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The two lists through the HTTP API, with an in-memory agent and fake site hosts. */
class OverviewFeatureTest {
    private static final String PROBLEMS = "/v1/problems";
    private static final String OPERATIONS = "/v1/running-operations";
    private static final String IMAGE = "registry.test/db:17";

    @RegisterExtension
    final TestServer server = new TestServer();

    @Test
    void deploysVmsAndSitesAreListedForThoseWhoMayReadThem() {
        Shop shop = Shop.on(server);
        shop.confirmNone();
        String deploy = shop.deploy(shop.released("one", Shop.MANIFEST)).id();
        JsonNode running = awaitItem(OPERATIONS, "id", deploy);
        assertThat(running.path("kind").asText()).isEqualTo("deploy");
        assertThat(running.path("command").asText())
                .matches("vt deploys describe " + deploy + " --org \\S+ --project \\S+ --app \\S+ --env \\S+");

        server.fail(deploy, "image_pull_failed");
        assertThat(awaitItem(PROBLEMS, "code", "deploy_failed").at("/target/id").asText())
                .isEqualTo(shop.envId());
        assertThat(items(OPERATIONS, "id", deploy)).isEmpty();

        server.images().put(IMAGE, "db");
        for (int i = 1; i <= 4; i++) {
            String id = server.operator()
                    .post("/v1/vms", Json.object().put("name", "db-" + i).put("image", IMAGE))
                    .id();
            server.operator().send("POST", "/v1/vms/" + id + "/start", null);
        }
        await(
                "four VMs without a node",
                () -> items(PROBLEMS, "code", "vm_not_scheduled").size() == 4);
        assertThat(awaitItem(PROBLEMS, "code", "doctor_nodes").path("summary").asText())
                .isEqualTo("there is no active node");

        TestSites sites = TestSites.on(server);
        String production = sites.site("blog");
        sites.hosts()
                .onPlaybook("env_create", FakeHosts.failing(new Failure("disk_full", "the disk is full", null, false)));
        sites.hosts().hold("env_create");
        TestReply copy =
                sites.copy(production, Json.object().put("name", "staging").put("kind", "staging"));
        assertThat(awaitItem(OPERATIONS, "kind", "site_job").at("/target/name").asText())
                .isEqualTo("blog/staging");
        sites.hosts().release("env_create");
        sites.finish(copy);
        assertThat(awaitItem(PROBLEMS, "code", "site_job_failed").path("detail").asText())
                .isEqualTo("the disk is full");

        assertThat(server.operator()
                        .get(PROBLEMS + "?env_id=" + shop.envId())
                        .json()
                        .findValuesAsText("code"))
                .contains("deploy_failed")
                .doesNotContain("vm_not_scheduled", "doctor_nodes", "site_job_failed");

        TestClient member =
                People.member(server, "reader@example.com", "readonly").token(List.of("envs:read"), null);
        assertThat(member.get(PROBLEMS).json().findValuesAsText("code"))
                .contains("deploy_failed")
                .doesNotContain("vm_not_scheduled", "doctor_nodes", "site_job_failed");
        assertThat(member.get(PROBLEMS + "?org_id=org_01k9ejze95es8r65rzyjka792g")
                        .code())
                .isEqualTo("not_found");
    }

    @Test
    void aFailedBackupIsAProblemUntilALaterOneSucceeds() {
        Shop shop = Shop.on(server);
        ObjectNode config = Json.object();
        config.putObject("document").putObject("backup").putArray("stores").add("main=dir:/srv/vt-backups");
        server.operator().ifMatch(0).put("/v1/cluster/config", config);
        try (TestNode node = TestNode.on(server, "one")) {
            await(
                    "active",
                    () -> server.operator()
                            .get("/v1/nodes/" + node.id())
                            .json()
                            .path("state")
                            .asText()
                            .equals("active"));
            String volume = shop.org() + "/volumes/"
                    + shop.client()
                            .post(
                                    shop.org() + "/volumes",
                                    Json.object()
                                            .put("name", "data")
                                            .put("size_bytes", 1L << 30)
                                            .put("backup_enabled", false))
                            .id();
            await(
                    "available",
                    () -> shop.client()
                            .get(volume)
                            .json()
                            .path("status")
                            .asText()
                            .equals("available"));

            String failed =
                    shop.client().post(volume + "/backups", Json.object()).id();
            assertThat(awaitItem(OPERATIONS, "id", failed).at("/target/name").asText())
                    .isEqualTo("data");
            node.finishBackup("failed", "store_full");
            JsonNode problem = awaitItem(PROBLEMS, "code", "volume_backup_failed");
            assertThat(problem.path("severity").asText()).isEqualTo("error");
            assertThat(problem.path("detail").asText()).contains("store_full");

            shop.client().post(volume + "/backups", Json.object());
            node.finishBackup("succeeded", "");
            await(
                    "no problem",
                    () -> items(PROBLEMS, "code", "volume_backup_failed").isEmpty());
        }
    }

    private JsonNode awaitItem(String list, String field, String value) {
        await(value + " in " + list, () -> !items(list, field, value).isEmpty());
        return items(list, field, value).getFirst();
    }

    /** Also checks that every source could be read. */
    private List<JsonNode> items(String list, String field, String value) {
        JsonNode response = server.operator().get(list).json();
        assertThat(response.path("checked")).as(response.toString()).isNotEmpty();
        assertThat(response.path("unreadable")).isEmpty();
        return response.path("items")
                .valueStream()
                .filter(item -> item.path(field).asText().equals(value))
                .toList();
    }
}
