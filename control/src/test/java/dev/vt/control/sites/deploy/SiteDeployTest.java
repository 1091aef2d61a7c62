package dev.vt.control.sites.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.sites.release.HealthFinding;
import dev.vt.control.sites.release.HealthReport;
import dev.vt.control.sites.release.Rollout;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.HostResult;
import dev.vt.control.testing.FakeHosts;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestSites;
import dev.vt.kernel.Json;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Deploys, updates and rollbacks through the API, with a fake host. */
class SiteDeployTest {
    @RegisterExtension
    static final TestServer server = new TestServer();

    private static final ObjectNode EMPTY = Json.object();
    private static final String REPOSITORY = "git@example.com:acme/shop.git";
    private static final String COMMIT = "0123456789abcdef0123456789abcdef01234567";

    private TestSites sites;
    private TestClient client;
    private FakeHosts hosts;
    private String env;

    @BeforeEach
    void createSite() {
        sites = TestSites.on(server);
        client = sites.client();
        hosts = sites.hosts();
        env = sites.site("shop");
        hosts.onPlaybook(
                "release_rollback",
                request -> health(request.at("/params/release_id").asText(), true));
    }

    private String current() {
        return sites.get(env).path("current_release_id").asText();
    }

    private JsonNode release(String id) {
        return sites.get(sites.org() + "/site-releases/" + id);
    }

    private List<String> timeline(String id) {
        return release(id).path("timeline").findValuesAsText("action");
    }

    private static ObjectNode health(String releaseId, boolean healthy) {
        List<HealthFinding> findings =
                healthy ? List.of() : List.of(new HealthFinding("home page", "the response is blank"));
        return RecordJson.write(new HealthReport.Result(new HealthReport(releaseId, healthy, findings)));
    }

    /** Makes the host answer a playbook with a verdict, and retain only the given releases. */
    private void rollsOut(String playbook, Rollout.Verdict verdict, ObjectNode more, String... retained) {
        String previous = current();
        boolean live = verdict == Rollout.Verdict.LIVE;
        hosts.onPlaybook(playbook, request -> {
            List<HealthFinding> findings =
                    live ? List.of() : List.of(new HealthFinding("home page", "HTTP status 500"));
            Rollout rollout = new Rollout(
                    request.at("/params/release_id").asText(),
                    previous,
                    true,
                    verdict,
                    findings,
                    List.of(),
                    false,
                    List.of(retained));
            ObjectNode result = RecordJson.write(new Rollout.Result(rollout)).setAll(more);
            if (!live) {
                throw new HostException(
                        Failure.of("release_unhealthy", "the new release failed", null), new HostResult(result));
            }
            return result;
        });
    }

    private String deploy(ObjectNode body, Rollout.Verdict verdict, String... retained) {
        rollsOut("env_deploy", verdict, Json.object().put("commit", COMMIT), retained);
        return sites.finish(client.post(env + "/deploy", body))
                .at("/params/release_id")
                .asText();
    }

    private String deployLive(String... retained) {
        return deploy(Json.object().put("git_url", REPOSITORY), Rollout.Verdict.LIVE, retained);
    }

    @Test
    void aDeployFromGitLocksTheFilesAndAFailedOneLeavesTheCurrentRelease() {
        String initial = current();
        assertThat(client.post(env + "/deploy", EMPTY).code()).isEqualTo("invalid_argument");
        for (String url : List.of(
                "ext::id",
                "file:///etc",
                "ssh://-oProxyCommand=id/x",
                "https://user:token@example.com/shop.git",
                "git@example.com:-x")) {
            assertThat(client.post(env + "/deploy", Json.object().put("git_url", url))
                            .code())
                    .as(url)
                    .isEqualTo("invalid_argument");
        }

        String live = deployLive(initial);
        assertThat(current()).isEqualTo(live);
        assertThat(release(live).at("/source/commit").asText()).isEqualTo(COMMIT);
        assertThat(sites.get(env).at("/settings/file_modifications").asText()).isEqualTo("locked");

        String broken = deploy(Json.object().put("git_ref", "v2"), Rollout.Verdict.ROLLED_BACK);
        assertThat(hosts.requests("env_deploy").getLast().at("/params/git_url").asText())
                .isEqualTo(REPOSITORY);
        assertThat(current()).isEqualTo(live);
        assertThat(sites.get(env).path("state").asText()).isEqualTo("active");
        assertThat(timeline(broken)).containsExactly("activated", "rolled_back_automatically");
        assertThat(release(broken).at("/findings/0/message").asText()).isEqualTo("HTTP status 500");
        assertThat(client.post(env + "/rollback", Json.object().put("release_id", broken))
                        .code())
                .isEqualTo("invalid_state");
        assertThat(sites.get(env + "/releases").path("items").findValuesAsText("kind"))
                .containsExactly("initial", "deploy", "deploy");
    }

    @Test
    void aRollbackSkipsUnhealthyAndPrunedReleases() {
        String pruned = current();
        assertThat(client.post(env + "/rollback", EMPTY).code()).isEqualTo("invalid_state");
        String good = deployLive(pruned);
        String unhealthy = deployLive(good);
        String last = deployLive(good, unhealthy);
        hosts.onPlaybook("health_check", request -> health(unhealthy, false));
        sites.succeed(client.post(env + "/health-check", EMPTY));

        sites.succeed(client.post(env + "/rollback", EMPTY));
        assertThat(current()).isEqualTo(good);
        assertThat(timeline(good)).containsExactly("activated", "reactivated");
        assertThat(timeline(unhealthy)).containsExactly("activated", "found_unhealthy");
        assertThat(timeline(last)).containsExactly("activated", "rolled_back");
        assertThat(client.post(env + "/rollback", EMPTY).code()).isEqualTo("invalid_state");
    }

    @Test
    void anUpdateTakesABackupAndNamesWhatItReverted() {
        assertThat(client.post(env + "/update", EMPTY).code()).isEqualTo("invalid_argument");
        Update akismet = new Update(Update.Kind.PLUGIN, "akismet", "5.0", "5.3");
        UpdateResult.Omitted gallery = new UpdateResult.Omitted(
                new Update(Update.Kind.PLUGIN, "gallery", "1", "2"), "home page: HTTP status 500");
        hosts.onQuery("updates", request -> RecordJson.write(new SiteDeployFeature.AvailableUpdates(List.of(akismet))));
        assertThat(sites.get(env + "/updates").at("/items/0/new_version").asText())
                .isEqualTo("5.3");

        hosts.onSend("export", new byte[] {1});
        rollsOut(
                "env_update",
                Rollout.Verdict.LIVE,
                RecordJson.write(new UpdateResult(List.of(akismet), List.of(gallery), List.of(), null)));
        sites.succeed(client.post(env + "/update", Json.object().put("all", true)));

        assertThat(release(current()).at("/source/description").asText())
                .isEqualTo("reverted gallery, akismet 5.0 -> 5.3");
        assertThat(sites.get(sites.org() + "/site-backups").path("items").findValuesAsText("reason"))
                .contains("update");
    }
}
