package dev.vt.control.sites.move;

import static dev.vt.control.testing.FakeHosts.failing;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.testing.FakeHosts;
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

/** Moves and recoveries through the API, with real restic and fake hosts. */
class SiteMoveTest {
    @RegisterExtension
    static final TestServer server = new TestServer();

    private static final String DOWN = "ssh: connect to host web1.test port 22: Connection timed out";

    private TestSites sites;
    private TestClient client;
    private FakeHosts hosts;
    private String web1;
    private String web2;
    private String shop;
    private String site;

    @BeforeEach
    void createSite() {
        sites = TestSites.on(server);
        client = sites.client();
        hosts = sites.hosts();
        web1 = sites.hostId();
        shop = sites.site("shop");
        site = sites.org() + "/sites/" + sites.get(shop).path("site_id").asText();
        client.patch(shop + "/backup-schedule", Json.object().put("frequency", "off"));
        web2 = client.post(
                        sites.org() + "/site-hosts",
                        Json.object().put("name", "web2").put("address", "web2.test"))
                .id();
        sites.succeed(client.post(host(web2) + "/provision", Json.object()));
        hosts.forgetCalls();
    }

    private String host(String id) {
        return sites.org() + "/site-hosts/" + id;
    }

    private TestReply move() {
        return client.post(site + "/move", Json.object().put("host_id", web2).put("skip_backup", true));
    }

    private TestReply recover(String hostId) {
        return client.post(site + "/recover", Json.object().put("host_id", hostId));
    }

    private List<String> moveCalls() {
        return hosts.calls().stream()
                .filter(call -> call.matches("\\w+ (move_\\w+|send move)"))
                .toList();
    }

    private void awaitPlaybook(String name) {
        sites.await(shop, _ -> !hosts.requests(name).isEmpty());
    }

    private void assertShopIs(String state, String hostId) {
        for (String path : List.of(shop, site)) {
            assertThat(sites.get(path).path("state").asText()).isEqualTo(state);
            assertThat(sites.get(path).path("host_id").asText()).isEqualTo(hostId);
        }
    }

    private void backUp(String scope, String content) {
        hosts.onSend("export", content.getBytes(UTF_8));
        sites.succeed(client.post(shop + "/backups", Json.object().put("scope", scope)));
        server.advance(Duration.ofSeconds(1));
    }

    private void loseWeb1() {
        hosts.failConnections("web1", DOWN);
        client.post(host(web1) + "/check", Json.object());
    }

    @Test
    void theNewHostResumesOnlyAfterThePreviousOneIsSealed() {
        String staging = sites.staging(shop, "staging");
        hosts.onSend("move", "the files".getBytes(UTF_8));

        JsonNode job = sites.succeed(client.post(site + "/move", Json.object().put("host_id", web2)));

        assertThat(String.join(", ", moveCalls())).isEqualTo("""
                web1 move_resume, web2 move_discard, \
                web2 move_prepare, web1 move_depart, web1 move_pause, web1 send move, web2 move_arrive, \
                web2 move_prepare, web1 move_depart, web1 send move, web2 move_unpack, web1 move_pause, web1 send move, web2 move_arrive, \
                web1 move_seal, web2 move_resume, web1 move_discard""");
        assertThat(hosts.requests("move_pause"))
                .map(request -> request.at("/env/name").asText())
                .containsExactly("staging", "production");
        assertThat(hosts.received("environment")).contains("the files".getBytes(UTF_8));
        assertShopIs("active", web2);
        assertThat(sites.get(staging).path("host_id").asText()).isEqualTo(web2);
        assertThat(job.at("/result/hostnames")).hasSize(2);
        assertThat(sites.get(sites.org() + "/site-backups").path("items").findValuesAsText("target"))
                .containsExactlyInAnyOrder("shop", "shop/staging");
        assertThat(move().json().path("detail").asText()).isEqualTo("shop is already on host web2");
    }

    @Test
    void aSiteThatFailsOnTheNewHostResumesOnThePreviousOne() {
        hosts.onPlaybook("move_arrive", failing(Failure.of("health_check_failed", "shop does not work", null)));

        assertThat(sites.finish(move()).at("/error/code").asText()).isEqualTo("health_check_failed");

        assertThat(moveCalls()).endsWith("web2 move_arrive", "web1 move_resume", "web2 move_discard");
        assertShopIs("active", web1);
    }

    @Test
    void aCancelledMoveResumesTheSite() {
        hosts.hold("move_arrive");
        TestReply queued = move();
        awaitPlaybook("move_arrive");
        assertShopIs("cloning", web1);
        assertThat(move().status()).isEqualTo(409);

        client.send("POST", sites.jobPath(queued) + "/cancel", null);

        assertThat(sites.finish(queued).path("status").asText()).isEqualTo("cancelled");
        assertThat(moveCalls()).endsWith("web2 move_arrive", "web1 move_resume", "web2 move_discard");
        assertShopIs("active", web1);
    }

    @Test
    void aSiteThatMayStillBePausedIsFailed() {
        hosts.onPlaybook("move_seal", _ -> {
            hosts.onPlaybook("move_resume", failing(Failure.of("host_error", "broken", null)));
            throw new HostException(Failure.of("host_error", "broken", null));
        });

        sites.finish(move());

        assertShopIs("failed", web1);
    }

    @Test
    void aRetryAfterTheSwitchNeverResumesThePreviousHostOrDeletesTheNewCopy() {
        hosts.onPlaybook("move_seal", _ -> {
            hosts.failConnections("web2", DOWN);
            return Json.object();
        });
        TestReply queued = move();
        sites.await(sites.jobPath(queued), job -> job.has("not_before"));
        assertShopIs("cloning", web2);
        sites.await(host(web2), host -> host.path("status").asText().equals("unreachable"));
        assertThat(sites.get(host(web1)).path("status").asText()).isEqualTo("active");

        hosts.failConnections("web2", null);
        server.advance(Duration.ofMinutes(2));
        sites.succeed(queued);

        assertThat(moveCalls()).endsWith("web1 move_seal", "web2 move_resume", "web1 move_discard");
        assertShopIs("active", web2);
    }

    @Test
    void jobsThatWaitBehindAMoveRunOnTheNewHost() {
        hosts.hold("move_arrive");
        TestReply moving = move();
        awaitPlaybook("move_arrive");
        TestReply copy = sites.copy(shop, Json.object().put("name", "staging").put("kind", "staging"));

        hosts.release("move_arrive");
        sites.succeed(moving);

        assertThat(sites.succeed(copy).path("host_id").asText()).isEqualTo(web2);
        assertThat(hosts.calls()).contains("web2 env_create").doesNotContain("web1 env_create");
        assertThat(sites.get(sites.envPath(copy)).path("host_id").asText()).isEqualTo(web2);
    }

    @Test
    void aRecoveryNeedsABackupAndAHostThatIsDown() {
        backUp("db", "database");
        assertThat(recover(web2).json().path("hint").asText()).isEqualTo("vt sites move shop --to web2 --wait");
        loseWeb1();
        assertThat(recover(web2).json().path("code").asText()).isEqualTo("backup_not_usable");
        assertThat(move().json().path("hint").asText()).isEqualTo("vt sites hosts recover web1 --to web2 --dry-run");
        assertShopIs("active", web1);
    }

    @Test
    void aRecoveryUsesTheNewestBackupOfEachPartAndPausesTheLostHostWhenItReturns() {
        String staging = sites.staging(shop, "staging");
        backUp("full", "everything");
        backUp("db", "a newer database");
        loseWeb1();
        TestReply waiting = client.post(shop + "/health-check", Json.object());
        sites.await(sites.jobPath(waiting), job -> job.has("not_before"));
        JsonNode plan = sites.get(host(web1) + "/recovery").path("environments");
        assertThat(plan.at("/0/database_taken_at").asText())
                .isGreaterThan(plan.at("/0/files_taken_at").asText());
        assertThat(plan.get(1).has("database_taken_at")).isFalse();

        JsonNode job = sites.succeed(recover(web2));

        assertShopIs("active", web2);
        assertThat(sites.get(shop).path("current_release_id")).isEqualTo(job.at("/params/release_id"));
        assertThat(hosts.received("backup.tar")).contains("everything".getBytes(UTF_8));
        assertThat(hosts.received("database.tar")).contains("a newer database".getBytes(UTF_8));
        sites.await(staging, env -> env.path("state").asText().equals("active"));
        assertThat(hosts.calls()).containsSubsequence("web2 move_discard", "web2 site_recover", "web2 env_create");
        assertThat(hosts.requests("host_fence")).isEmpty();

        hosts.failConnections("web1", null);
        client.post(host(web1) + "/check", Json.object());

        awaitPlaybook("host_fence");
        assertThat(hosts.calls()).contains("web1 host_fence");
        assertThat(hosts.requests("host_fence").getFirst().at("/params/site_ids"))
                .containsExactly(job.path("site_id"));
    }

    @Test
    void aRecoveryNeverReplacesWhatTheHostStillHas() {
        backUp("full", "everything");
        JsonNode release = sites.get(shop).path("current_release_id");
        hosts.onQuery("present_release", _ -> Json.object().set("release_id", release));

        assertThat(sites.succeed(recover(web1)).at("/result/outcome").asText()).isEqualTo("unchanged");

        assertThat(hosts.calls()).doesNotContain("web1 move_discard", "web1 site_recover");
        assertThat(sites.get(shop).path("current_release_id")).isEqualTo(release);
    }
}
