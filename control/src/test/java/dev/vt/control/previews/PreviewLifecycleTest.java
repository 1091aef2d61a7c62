package dev.vt.control.previews;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.HttpMethod;
import dev.vt.control.testing.People;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import dev.vt.kernel.ScopePreset;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests previews through the API, with a simulated node. Forks need a real database, and are tested in {@code e2e/previews.sh}. */
@SuppressWarnings("NullAway.Init")
class PreviewLifecycleTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    private static final String MANIFEST = Shop.MANIFEST + "kind = \"http\"\n";

    private Shop shop;
    private TestClient admin;
    private TestClient ci;
    private String template;

    @BeforeEach
    void enable() {
        shop = Shop.on(server);
        admin = shop.client();
        ObjectNode config = Json.object();
        config.withObject("/document/edge").put("app_domain", "apps.example.test");
        assertThat(admin.ifMatch(0).put("/v1/cluster/config", config).code()).isEmpty();
        JsonNode policy = policy(Json.object().put("max_previews", 2).put("password_sha256", "a".repeat(64)))
                .resource();
        template = env(policy);
        TestReply principal = admin.post(
                shop.org() + "/service-principals",
                Json.object()
                        .put("name", "ci")
                        .put("resource", policy.path("app_id").asText())
                        .set("scopes", Json.toTree(ScopePreset.PREVIEWS.scopes())));
        ci = server.with(server.anonymous()
                .post(
                        "/v1/auth/token",
                        Json.object()
                                .put("grant_type", "client_credentials")
                                .put(
                                        "client_id",
                                        principal.resource().path("client_id").asText())
                                .put(
                                        "client_secret",
                                        principal.json().path("secret").asText()))
                .json()
                .path("access_token")
                .asText());
    }

    private TestReply policy(ObjectNode change) {
        return admin.patch(shop.app() + "/preview-policy", change);
    }

    private TestReply up(TestClient client, String name, int sequence, String manifest) {
        String image = "registry.test/shop:" + sequence;
        server.images().put(image, image);
        return client.post(
                shop.app() + "/previews",
                Json.object()
                        .put("name", name)
                        .put("sequence", sequence)
                        .put("image_ref", image)
                        .put("manifest", manifest));
    }

    private String env(JsonNode resource) {
        return shop.org() + "/envs/" + resource.path("env_id").asText();
    }

    private JsonNode await(TestReply preview, String status) {
        String path = shop.org() + "/previews/" + preview.id();
        TestNode.await(
                status, () -> admin.get(path).json().path("status").asText().equals(status));
        return admin.get(path).json();
    }

    private void setSecret(String env, String name) {
        ObjectNode change = Json.object();
        change.putObject("set").putObject(name).put("base64", "dmFsdWU=");
        assertThat(admin.patch(env + "/secrets", change).status()).isEqualTo(200);
    }

    @Test
    void aPreviewKeepsItsUrlWhenItsAppIsRenamed() {
        String url = up(ci, "pr-1", 1, MANIFEST).resource().findValue("url").asText();
        assertThat(admin.patch(shop.app(), Json.object().put("name", "store")).status())
                .isEqualTo(200);

        assertThat(up(ci, "pr-1", 2, MANIFEST).resource().findValue("url").asText())
                .isEqualTo(url)
                .startsWith("https://shop-pr-1-");
    }

    @Test
    void aPreviewCopiesItsTemplateAndExpiresUnlessItIsRenewed() {
        setSecret(shop.env(), "LIVE_KEY");
        setSecret(template, "TEST_KEY");
        admin.put(template + "/egress", Json.object().put("mode", "none"));
        try (TestNode _ = TestNode.on(server, "node-1")) {
            TestReply renewed = up(ci, "pr-1", 5, MANIFEST);
            TestReply forgotten = up(ci, "pr-2", 1, MANIFEST + """
                    [[processes.web.mounts]]
                    volume = "data"
                    path = "/data"
                    [[volumes]]
                    name = "data"
                    size = "1Gi"
                    """);
            String env = env(await(renewed, "deployed"));
            TestNode.await(
                    "a volume",
                    () -> admin.get(shop.org() + "/volumes")
                                    .json()
                                    .path("items")
                                    .size()
                            == 1);
            assertThat(admin.get(env + "/egress").json().path("mode").asText()).isEqualTo("none");
            assertThat(up(ci, "pr-1", 4, MANIFEST).receiptStatus()).isEqualTo("unchanged");

            setSecret(env, "OWN_KEY");
            server.advance(Duration.ofDays(2));
            await(up(admin, "pr-1", 6, MANIFEST), "deployed");
            assertThat(admin.get(env + "/secrets").json().findValuesAsText("name"))
                    .containsExactly("OWN_KEY", "TEST_KEY");
            JsonNode route = admin.get(env + "/routes").json().at("/items/0");
            assertThat(route.path("hostname").asText()).matches("shop-pr-1-\\w{8}.apps.example.test");
            assertThat(route.path("options"))
                    .isEqualTo(Json.object().put("password_protected", true).put("noindex", true));

            server.advance(Duration.ofDays(2));
            // The change wakes the reconciler.
            policy(Json.object().put("max_previews", 3));
            assertThat(await(forgotten, "deleted").path("detail").asText()).isEqualTo("it expired");
            assertThat(admin.get(shop.org() + "/volumes").json().path("items")).isEmpty();
            assertThat(admin.get(shop.app() + "/envs").json().findValuesAsText("name"))
                    .containsExactly("prod", "preview", "pr-1");

            admin.delete(template);
            assertThat(await(renewed, "deleted").path("detail").asText()).isEqualTo("previews were disabled");
        }
    }

    @Test
    void aBranchStaysWithinThePolicy() {
        assertThat(List.of(up(ci, "prod", 1, MANIFEST), up(ci, "preview", 1, MANIFEST)))
                .extracting(TestReply::code)
                .containsOnly("name_taken");
        assertThat(up(ci, "big", 1, MANIFEST.replace("256Mi", "2Gi")).toString())
                .contains("needs 2Gi of memory");
        TestReply first = up(ci, "pr-1", 1, MANIFEST + "[processes.web.secrets]\nrequired = true");
        assertThat(await(first, "failed").path("detail").asText()).contains("requires secrets");
        TestReply second = up(ci, "pr-2", 1, MANIFEST);
        assertThat(up(ci, "pr-3", 1, MANIFEST).code()).isEqualTo("quota_exceeded");

        shop.confirmNone();
        assertThat(shop.deploy(second.resource().path("release_id").asText()).toString())
                .contains("belongs to a preview");
        assertThat(admin.get(shop.app() + "/releases").json().path("items")).isEmpty();

        await(ci.delete(shop.org() + "/previews/" + first.id()), "deleted");
        assertThat(up(ci, "pr-1", 1, MANIFEST).status()).isEqualTo(201);
    }

    @Test
    void aTokenForPreviewsReachesNothingElse() {
        assertThat(server.control().endpoints())
                .filteredOn(endpoint -> endpoint.method() != HttpMethod.GET
                        && endpoint.access() instanceof Access.InOrg(String scope)
                        && ScopePreset.PREVIEWS.scopes().contains(scope))
                .extracting(Endpoint::operation)
                .containsExactlyInAnyOrder("previews.up", "previews.delete");
        assertThat(List.of(
                        ci.get(shop.env()),
                        ci.get(shop.env() + "/logs"),
                        ci.get(shop.app() + "/deletion"),
                        ci.get(shop.org() + "/members"),
                        ci.get(shop.org() + "/trust-rules"),
                        ci.patch(shop.app() + "/preview-policy", Json.object())))
                .extracting(TestReply::code)
                .containsOnly("insufficient_scope");
        assertThat(ci.get(shop.another("blog").app() + "/previews").code()).isEqualTo("not_found");
    }

    @Test
    void aFailedDeployRaisesAnAlertOnlyOutsidePreviews() {
        TestReply preview = up(ci, "pr-1", 1, MANIFEST);
        server.fail(
                admin.get(env(await(preview, "deploying")) + "/deploys")
                        .json()
                        .at("/items/0/id")
                        .asText(),
                "progress_timeout");
        await(preview, "failed");
        server.fail(shop.deployed("one", Shop.MANIFEST), "progress_timeout");
        TestNode.await("an alert", () -> {
            server.advance(Duration.ofSeconds(5));
            server.control().alertMonitor().reconcile();
            return admin.get(shop.org() + "/alerts").toString().contains(shop.envId());
        });
        assertThat(admin.get(shop.org() + "/alerts").toString()).doesNotContain("pr-1");
    }

    @Test
    void anAdminCanDeleteAnAppWithItsPreviewsAndTheirTemplate() {
        try (TestNode _ = TestNode.on(server, "node-1")) {
            TestReply preview = up(ci, "pr-1", 1, MANIFEST);
            await(preview, "deployed");
            TestClient developer =
                    People.member(server, "cascade@example.com", "developer").console();

            assertThat(developer
                            .key("cascade-by-developer")
                            .post(shop.app() + "/deletion", Json.object())
                            .code())
                    .isEqualTo("protected_env");
            assertThat(admin.get(shop.env()).status()).isEqualTo(200);
            assertThat(admin.post(shop.app() + "/deletion", Json.object()).code())
                    .isEmpty();

            await(preview, "deleted");
            TestNode.await(
                    "no policy",
                    () -> admin.get(shop.org() + "/preview-policies")
                            .json()
                            .path("items")
                            .isEmpty());
        }
    }
}
