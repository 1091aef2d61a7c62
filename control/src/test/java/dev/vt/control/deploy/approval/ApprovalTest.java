package dev.vt.control.deploy.approval;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.orgpolicy.OrgPolicy;
import dev.vt.control.testing.People;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.NewEvent;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a deploy to a protected environment needs a second person, and that the consent covers one plan. */
class ApprovalTest {
    @RegisterExtension
    static final TestServer server = new TestServer();

    private static final String WORKER = "[processes.worker.resources]\nmemory = \"64Mi\"\n";

    /** Each test has its own org, which needs its own hostname. */
    private static String manifest() {
        return Shop.MANIFEST.replace("shop.example.com", server.orgId().replace("_", "") + ".example.com");
    }

    private static Shop protectedShop() {
        Shop shop = Shop.on(server);
        server.succeed(shop.deployed("first", manifest()));
        shop.client().patch(shop.env(), Json.object().put("protected", true));
        shop.client().put(shop.org() + "/policy", RecordJson.write(new OrgPolicy(false, false, 0, List.of(), true)));
        return shop;
    }

    private static TestClient member(String role) {
        return People.member(server, role + "." + server.orgId() + "@example.com", role)
                .token(List.of("deploys:write", "envs:write", "orgs:admin"), null);
    }

    /** Requests a deploy as the owner, and returns the path of the approval. */
    private static String request(Shop shop, String content) {
        return request(shop, shop.client(), shop.released(content, manifest()));
    }

    private static String request(Shop shop, TestClient by, String releaseId, String... processes) {
        ObjectNode body = Json.object().put("release_id", releaseId);
        List.of(processes)
                .forEach(process -> body.withArrayProperty("process_types").add(process));
        JsonNode plan = shop.client().post(shop.env() + "/plan", body).json();
        assertThat(plan.path("approval_required").asBoolean()).isTrue();
        assertThat(shop.deploy(body).code()).isEqualTo("approval_required");
        return shop.org() + "/deploy-approvals/"
                + by.post(shop.env() + "/deploy-approvals", body.set("plan_hash", plan.path("plan_hash")))
                        .id();
    }

    @Test
    void onlyAnotherAdminStartsTheDeployAndOnlyOnce() {
        Shop shop = protectedShop();
        String approval = request(shop, "second");
        assertThat(request(shop, "second")).isEqualTo(approval);
        assertThat(shop.client().post(approval + "/approve", Json.object()).code())
                .isEqualTo("forbidden");
        TestClient developer = member("developer");
        for (String verb : List.of("/approve", "/override", "/reject")) {
            assertThat(developer
                            .post(approval + verb, Json.object().put("reason", "urgent"))
                            .code())
                    .isEqualTo("forbidden");
        }
        assertThat(shop.client().get(shop.env() + "/deploys").json().path("items"))
                .hasSize(1);

        TestClient admin = member("admin");
        assertThat(admin.post(approval + "/approve", Json.object()).status()).isEqualTo(202);
        assertThat(admin.post(approval + "/approve", Json.object()).status()).isEqualTo(200);
        assertThat(shop.client().get(shop.env() + "/deploys").json().path("items"))
                .hasSize(2);
        assertThat(admin.patch(shop.env(), Json.object().put("protected", false))
                        .code())
                .isEqualTo("policy_violation");
    }

    @Test
    void aRejectedExpiredOrOvertakenRequestCannotBeApproved() {
        Shop shop = protectedShop();
        String expired = request(shop, "expired");
        server.advance(Duration.ofDays(1));
        TestClient admin = member("admin");
        assertThat(admin.post(expired + "/approve", Json.object())
                        .json()
                        .path("detail")
                        .asText())
                .contains("expired");

        String rejected = request(shop, "rejected");
        admin.post(rejected + "/reject", Json.object());
        assertThat(admin.post(rejected + "/approve", Json.object()).code()).isEqualTo("invalid_state");

        String older = request(shop, "older");
        admin.post(request(shop, "newer") + "/approve", Json.object());
        assertThat(admin.post(older + "/approve", Json.object()).code()).isEqualTo("plan_stale");
    }

    @Test
    void anOverrideIsReportedAndOnlyARollbackToAProvenReleaseIsExempt() {
        Shop shop = protectedShop();
        String override = request(shop, "hotfix") + "/override";
        assertThat(shop.client().post(override, Json.object()).code()).isEqualTo("invalid_argument");
        String deployId = shop.client()
                .post(override, Json.object().put("reason", "checkout is down"))
                .resource()
                .path("deploy_id")
                .asText();
        assertThat(shop.client().get("/v1/problems").json().toString())
                .contains("deploy_approval_overridden", "checkout is down");

        String rollbacks = shop.org() + "/deploys/" + deployId + "/rollbacks";
        assertThat(shop.client()
                        .post(rollbacks, Json.object().put("release_id", shop.released("never-ran", manifest())))
                        .code())
                .isEqualTo("approval_required");
        assertThat(shop.client().post(rollbacks, Json.object()).status()).isEqualTo(202);
    }

    /** Returns the id of the deploy. */
    private static String approve(TestClient admin, String approval) {
        TestReply reply = admin.post(approval + "/approve", Json.object());
        assertThat(reply.status()).as(reply.toString()).isEqualTo(202);
        return reply.resource().path("deploy_id").asText();
    }

    private static JsonNode newestDeploy(Shop shop) {
        return shop.client().get(shop.env() + "/deploys?order=desc").json().at("/items/0");
    }

    private static TestReply rollBack(Shop shop, String releaseId) {
        return shop.client()
                .post(
                        shop.org() + "/deploys/" + newestDeploy(shop).path("id").asText() + "/rollbacks",
                        Json.object().put("release_id", releaseId).put("allow_destructive", true));
    }

    private static void failAndRollBack(Shop shop, String deployId) {
        server.fail(deployId, "progress_timeout");
        TestNode.await(
                "the rollback", () -> newestDeploy(shop).path("kind").asText().equals("rollback"));
    }

    @Test
    void aRollbackDoesNotExtendAnApprovalToOtherProcesses() {
        Shop shop = protectedShop();
        TestClient admin = member("admin");
        String first = newestDeploy(shop).path("release_id").asText();
        String release = shop.released("second", manifest() + WORKER);
        server.succeed(approve(admin, request(shop, shop.client(), release, "worker")));
        assertThat(rollBack(shop, release).toString()).contains("approval_required", "vt rollback --to v1");

        server.succeed(approve(admin, request(shop, shop.client(), release, "web")));
        assertThat(rollBack(shop, first).status()).isEqualTo(202);
        assertThat(rollBack(shop, release).status()).isEqualTo(202);
    }

    @Test
    void aRollbackDoesNotExtendAnApprovalToRoutes() {
        Shop shop = protectedShop();
        String release = shop.released("second", manifest().replace(".example.com", ".example.org"));
        server.succeed(approve(member("admin"), request(shop, shop.client(), release, "web")));
        assertThat(rollBack(shop, release).code()).isEqualTo("approval_required");
    }

    @Test
    void anAutomaticRollbackDeploysOnlyWhatWasApproved() {
        Shop shop = protectedShop();
        TestClient admin = member("admin");
        String manifest = manifest() + WORKER + "[deploy]\nauto_rollback = true\n";
        String whole = shop.released("whole", manifest);
        server.succeed(approve(admin, request(shop, shop.client(), whole)));
        String partial = shop.released("partial", manifest);
        server.succeed(approve(admin, request(shop, shop.client(), partial, "worker")));
        String broken = shop.released("broken", manifest);

        failAndRollBack(shop, approve(admin, request(shop, shop.client(), broken, "worker")));
        assertThat(newestDeploy(shop).path("release_id").asText()).isEqualTo(partial);
        assertThat(newestDeploy(shop).path("process_types"))
                .extracting(JsonNode::asText)
                .containsExactly("worker");
        failAndRollBack(shop, approve(admin, request(shop, shop.client(), broken)));
        assertThat(newestDeploy(shop).path("release_id").asText()).isEqualTo(whole);
    }

    @Test
    void aRequestSurvivesAnAutomaticRollbackButNotAManualOne() {
        Shop shop = protectedShop();
        TestClient admin = member("admin");
        String first = newestDeploy(shop).path("release_id").asText();
        String broken = approve(
                admin,
                request(
                        shop,
                        shop.client(),
                        shop.released(
                                "broken", manifest().replace("256Mi", "64Mi") + "[deploy]\nauto_rollback = true\n")));
        String fix = request(shop, "fix");
        failAndRollBack(shop, broken);
        approve(admin, fix);

        String next = request(shop, "next");
        assertThat(rollBack(shop, first).status()).isEqualTo(202);
        assertThat(admin.post(next + "/approve", Json.object()).code()).isEqualTo("plan_stale");
    }

    @Test
    void aRequestSurvivesAutoscalingRestartsAndNewSecrets() {
        Shop shop = protectedShop();
        TestClient admin = member("admin");
        String manifest = manifest() + "[processes.web.scaling]\nmin = 1\nmax = 5\ntarget_cpu_percent = 50\n";
        server.succeed(approve(admin, request(shop, shop.client(), shop.released("second", manifest))));
        String release = shop.released("third", manifest.replace("max = 5", "max = 3"));
        String approval = request(shop, shop.client(), release);

        Env env = new Envs(server.control().store()).require(new OrgScope(server.orgId()), shop.envId());
        ObjectNode step = Json.object()
                .put("process_type", "web")
                .put("previous", 1)
                .put("desired", 4)
                .put("reason", "load");
        assertThat(server.control()
                        .system()
                        .asSystem(
                                "autoscaler",
                                draft -> draft.append(new NewEvent(env.key(), "env.autoscaled", env.owner(), step))))
                .isInstanceOf(SystemMutations.Outcome.Applied.class);
        ObjectNode secret = Json.object();
        secret.putObject("set").putObject("DATABASE_URL").put("base64", "bmV3");
        assertThat(shop.client().patch(shop.env() + "/secrets", secret).code()).isEmpty();
        assertThat(shop.client().post(shop.env() + "/restarts", Json.object()).code())
                .isEmpty();

        assertThat(request(shop, shop.client(), release)).isEqualTo(approval);
        approve(admin, approval);
    }

    private static TestReply principal(Shop shop, TestClient creator, String name) {
        ObjectNode body = Json.object().put("name", name);
        body.putArray("scopes").add("deploys:write").add("orgs:admin");
        return creator.post(shop.org() + "/service-principals", body);
    }

    private static TestClient signIn(TestReply principal) {
        assertThat(principal.code()).as(principal.toString()).isEmpty();
        ObjectNode grant = Json.object()
                .put("grant_type", "client_credentials")
                .put("client_id", principal.resource().path("client_id").asText())
                .put("client_secret", principal.json().path("secret").asText());
        return server.with(server.anonymous()
                .post("/v1/auth/token", grant)
                .json()
                .path("access_token")
                .asText());
    }

    private static void assertOwn(TestClient admin, String approval) {
        assertThat(admin.post(approval + "/approve", Json.object()).toString())
                .contains("forbidden", "you issued a credential");
    }

    @Test
    void theIssuerOfACredentialCannotApproveForItsServicePrincipal() {
        Shop shop = protectedShop();
        TestClient owner = shop.client();
        TestClient admin = member("admin");
        TestReply ci = principal(shop, owner, "ci");
        String release = shop.released("second", manifest());
        String approval = request(shop, signIn(ci), release);
        assertOwn(owner, approval);
        assertOwn(owner, request(shop, signIn(principal(shop, signIn(ci), "indirect")), release));

        TestReply rotated = admin.post(shop.org() + "/service-principals/" + ci.id() + "/rotate", Json.object());
        approve(admin, approval);
        String recent = request(shop, signIn(rotated), shop.released("third", manifest()));
        assertOwn(admin, recent);
        assertOwn(owner, recent);

        server.advance(Duration.ofHours(25));
        approve(owner, request(shop, signIn(rotated), shop.released("fourth", manifest())));

        ObjectNode config = Json.object();
        config.withObject("/document/ci").putArray("issuers").add("https://ci.example.test");
        assertThat(owner.ifMatch(0).put("/v1/cluster/config", config).code()).isEmpty();
        ObjectNode rule = Json.object().put("principal_id", ci.id());
        rule.putObject("match")
                .put("provider", "github")
                .put("issuer", "https://ci.example.test")
                .putObject("claims")
                .put("repository_id", "1")
                .put("event_name", "push")
                .put("ref", "refs/heads/main");
        assertThat(owner.post(shop.org() + "/trust-rules", rule).code()).isEmpty();
        assertOwn(owner, request(shop, signIn(rotated), shop.released("fifth", manifest())));
    }
}
