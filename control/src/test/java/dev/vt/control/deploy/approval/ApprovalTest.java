package dev.vt.control.deploy.approval;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.iam.orgpolicy.OrgPolicy;
import dev.vt.control.testing.People;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a deploy to a protected environment needs a second person, and that the consent covers one plan. */
class ApprovalTest {
    @RegisterExtension
    static final TestServer server = TestServer.still();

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
                .token(List.of("deploys:write", "envs:write"), null);
    }

    /** Requests a deploy as the owner, and returns the path of the approval. */
    private static String request(Shop shop, String content) {
        ObjectNode body = Json.object().put("release_id", shop.released(content, manifest()));
        JsonNode plan = shop.client().post(shop.env() + "/plan", body).json();
        assertThat(plan.path("approval_required").asBoolean()).isTrue();
        assertThat(shop.deploy(body).code()).isEqualTo("approval_required");
        return shop.org() + "/deploy-approvals/"
                + shop.client()
                        .post(shop.env() + "/deploy-approvals", body.set("plan_hash", plan.path("plan_hash")))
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
}
