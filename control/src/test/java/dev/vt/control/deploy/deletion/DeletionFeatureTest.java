package dev.vt.control.deploy.deletion;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.DeletedDatabases;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class DeletionFeatureTest {
    @RegisterExtension
    static final TestServer server = new TestServer();

    private static final String POSTGRES = "registry.test/postgres:17";

    private static final String WITH_VOLUME = """
            schema_version = "v1"
            [processes.db]
            resources.memory = "256Mi"
            ports = [{ internal = 80 }]
            mounts = [{ volume = "data", path = "/data" }]
            [[volumes]]
            name = "data"
            size = "2Gi"
            [[routes]]
            hostname = "db.example.com"
            process = "db"
            port = 80
            """;

    private static List<String> kinds(JsonNode list) {
        return list.valueStream().map(item -> item.path("kind").asText()).toList();
    }

    private static TestReply cascade(TestClient client, String path) {
        return client.send("POST", path + "/deletion", null);
    }

    @Test
    void aProjectIsDeletedWithItsContentsAndARetryChangesNothing() {
        Shop shop = Shop.on(server);
        TestClient client = shop.client();
        String project = shop.org() + "/projects/"
                + client.get(shop.app()).json().path("project_id").asText();
        try (TestNode node = TestNode.on(server, "worker")) {
            await(
                    "an active node",
                    () -> server.operator()
                            .get("/v1/nodes/" + node.id())
                            .json()
                            .path("state")
                            .asText()
                            .equals("active"));
            shop.confirmNone();
            shop.deployed("db", WITH_VOLUME);
            List<String> all = List.of("route", "attachment", "volume", "env", "app", "project");
            assertThat(kinds(client.get(project + "/deletion").json().path("steps")))
                    .isEqualTo(all);

            TestReply deleted = cascade(client, project);

            assertThat(kinds(deleted.json().at("/receipt/changes"))).isEqualTo(all);
        }
        assertThat(client.get(shop.env()).code()).isEqualTo("resource_deleted");
        assertThat(client.get(shop.org() + "/volumes").json().path("items")).isEmpty();
        TestNode.await(
                "audited",
                () -> client.get(shop.org() + "/audit")
                        .json()
                        .findValuesAsText("action")
                        .containsAll(List.of("routes.delete", "volumes.delete")));
        assertThat(cascade(client, project).receiptStatus()).isEqualTo("unchanged");
    }

    @Test
    void aProtectedEnvironmentPreventsEveryDeletion() {
        Shop shop = withRoute("protected.example.com");
        shop.client().patch(shop.env(), Json.object().put("protected", true));

        assertThat(cascade(shop.client(), shop.app()).code()).isEqualTo("invalid_state");

        assertThat(shop.client().get(shop.env() + "/routes").json().path("items"))
                .hasSize(1);
    }

    @Test
    void aMissingScopeForALaterStepPreventsEveryDeletion() {
        Shop shop = withRoute("scoped.example.com");
        ObjectNode request = Json.object().put("name", "narrow");
        request.putArray("scopes").add("apps:read").add("apps:write").add("routes:write");
        TestClient narrow = server.with(shop.client()
                .post("/v1/auth/tokens", request)
                .json()
                .path("secret")
                .asText());

        assertThat(narrow.get(shop.app() + "/deletion").code()).isEqualTo("insufficient_scope");
        assertThat(cascade(narrow, shop.app()).json().at("/details/scope").asText())
                .isEqualTo("envs:write");

        assertThat(shop.client().get(shop.env() + "/routes").json().path("items"))
                .hasSize(1);
    }

    @Test
    void onlyWhatWasConfirmedIsDeleted() {
        Shop shop = Shop.on(server);
        TestClient client = shop.client();
        String deletion = project(shop) + "/deletion";
        ObjectNode confirmed = Json.object();
        confirmed.putArray("confirmed_ids").addAll(client.get(deletion).json().findValues("id"));
        String added = client.post(shop.app() + "/envs", Json.object().put("name", "added"))
                .id();

        assertThat(client.post(deletion, confirmed).toString()).contains("plan_stale", "@added");
        assertThat(client.get(shop.env()).status()).isEqualTo(200);

        client.delete(shop.org() + "/envs/" + added);
        client.delete(shop.env());
        assertThat(kinds(client.post(deletion, confirmed).json().at("/receipt/changes")))
                .containsExactly("app", "project");
    }

    @Test
    void aProjectIsDeletedWithItsDatabasesUnlessAnotherProjectUsesThem() {
        // Without a node, the database would fail and could not be attached.
        try (TestNode node = TestNode.on(server, "database-host")) {
            // It answers no exec request, so the instance must not become ready.
            node.startsInstancesAs("booting");
            await(
                    "an active node",
                    () -> server.operator()
                            .get("/v1/nodes/" + node.id())
                            .json()
                            .path("state")
                            .asText()
                            .equals("active"));
            Shop shop = Shop.on(server);
            TestClient client = shop.client();
            String project = project(shop);
            server.images().put(POSTGRES, "postgres");
            ObjectNode request = Json.object()
                    .put("name", "main")
                    .put("image", POSTGRES)
                    .set("project_id", client.get(project).json().path("id"));
            String database = shop.org() + "/databases/"
                    + client.post(shop.org() + "/databases", request).id();
            String outside = database + "/attachments/" + shop.another("blog").envId();
            assertThat(client.put(database + "/attachments/" + shop.envId(), Json.object())
                            .code())
                    .isEmpty();
            assertThat(client.put(outside, Json.object()).code()).isEmpty();
            String ownApp = client.get(shop.org() + "/apps?name=pg-main")
                    .json()
                    .at("/items/0/id")
                    .asText();

            assertThat(cascade(client, shop.org() + "/apps/" + ownApp).toString())
                    .contains("invalid_state", "vt postgres");
            assertThat(cascade(client, project).toString()).contains("invalid_state", "vt postgres detach main");
            assertThat(client.get(shop.env()).status()).isEqualTo(200);

            client.delete(outside);
            TestReply deleted = cascade(client, project);
            assertThat(kinds(deleted.json().at("/receipt/changes")))
                    .as("%s", deleted)
                    .containsExactly("env", "app", "database", "project");
            assertThat(client.get(database).json().path("status").asText()).isEqualTo("deleted");
        }
    }

    @Test
    void theBackupsOfADeletedProjectAreRestoredIntoAnother() {
        Shop shop = Shop.on(server);
        TestClient client = shop.client();
        server.images().put(POSTGRES, "postgres");
        String restore = DeletedDatabases.create(server, shop, POSTGRES) + "/restore";
        assertThat(cascade(client, project(shop)).receiptStatus()).isEqualTo("applied");
        String other = client.post(shop.org() + "/projects", Json.object().put("name", "other"))
                .id();
        ObjectNode request = Json.object().put("name", "back");

        assertThat(client.post(restore, request).toString()).contains("invalid_argument", "--as back --project");
        assertThat(client.post(restore, request.put("project_id", other))
                        .resource()
                        .path("project_id")
                        .asText())
                .isEqualTo(other);
    }

    private static String project(Shop shop) {
        return shop.org() + "/projects/"
                + shop.client().get(shop.app()).json().path("project_id").asText();
    }

    private static Shop withRoute(String hostname) {
        Shop shop = Shop.on(server);
        shop.confirmNone();
        shop.deployed("web", Shop.MANIFEST.replace("shop.example.com", hostname));
        return shop;
    }
}
