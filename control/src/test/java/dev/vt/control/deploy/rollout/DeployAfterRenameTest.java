package dev.vt.control.deploy.rollout;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class DeployAfterRenameTest {
    private static final String OVERRIDDEN = Shop.MANIFEST + """
            [processes.web.scaling]
            min = 1
            max = 1
            [environments.prod.processes.web.scaling]
            max = 3
            [environments.prod.env.vars]
            TIER = "paid"
            """;
    private static final String WITH_VOLUME = """
            schema_version = "v1"
            [processes.db.resources]
            memory = "256Mi"
            [[processes.db.mounts]]
            volume = "data"
            path = "/data"
            [[volumes]]
            name = "data"
            size = "1Gi"
            """;

    @RegisterExtension
    final TestServer server = new TestServer();

    private Shop shop;
    private TestNode node;

    @BeforeEach
    void start() {
        shop = Shop.on(server);
        node = TestNode.on(server, "one");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void theDeployedOverridesStayActive() {
        shop.deployed("one", OVERRIDDEN);
        rename(shop.env(), "live");
        ObjectNode scale = Json.object();
        scale.putArray("scales").addObject().put("process_type", "web").put("desired", 2);

        assertThat(shop.client().patch(shop.env() + "/scale", scale).code()).isEmpty();
    }

    @Test
    void aRollbackReturnsToTheOverridesThatTheReleaseRanWith() {
        awaitSuccess(shop.deployed("one", OVERRIDDEN));
        rename(shop.env(), "live");
        String second = shop.deployed("two", Shop.MANIFEST);
        awaitSuccess(second);

        TestReply rollback = shop.client().post(shop.org() + "/deploys/" + second + "/rollbacks", Json.object());

        awaitSuccess(rollback.id());
        assertThat(requireNonNull(requireNonNull(node.plan())
                                .instances()
                                .getLast()
                                .workload())
                        .process()
                        .vars())
                .containsEntry("TIER", "paid");
    }

    @Test
    void aRollbackNeedsOnlyTheSecretsOfTheOverridesThatItReturnsTo() {
        String manifest = """
                schema_version = "v1"
                [processes.worker]
                substitute_secrets = true
                resources.memory = "256Mi"
                scaling = { min = 0, max = 1 }
                [env.vars]
                TIER = "${secret:TIER}"
                [environments.prod.env.vars]
                TIER = "paid"
                """;
        awaitSuccess(shop.deployed("one", manifest));
        rename(shop.env(), "live");
        String second = shop.deployed("two", manifest.replace(".prod.", ".live."));
        awaitSuccess(second);

        assertThat(shop.client()
                        .post(shop.org() + "/deploys/" + second + "/rollbacks", Json.object())
                        .code())
                .isEmpty();
    }

    @Test
    void thePlanWarnsOfOverridesForAFormerName() {
        rename(shop.env(), "live");

        assertThat(warnings(OVERRIDDEN).toString()).contains("rename [environments.prod] to [environments.live]");
        assertThat(warnings(OVERRIDDEN.replace(".prod.", ".live."))).isEmpty();
    }

    @Test
    void aNewAppWithAFormerNameGetsAVolumeOfItsOwn() {
        Shop first = shop.another("blog");
        first.deployed("one", WITH_VOLUME);
        rename(first.app(), "journal");
        rename(shop.app(), "blog");

        shop.deployed("one", WITH_VOLUME);
        first.deployed("two", WITH_VOLUME);

        assertThat(shop.client().get(shop.org() + "/volumes").json().path("items"))
                .extracting(volume -> volume.path("name").asText())
                .containsExactlyInAnyOrder("blog-prod-data", "blog-prod-data-2");
    }

    private JsonNode warnings(String manifest) {
        TestReply plan = shop.client()
                .post(shop.env() + "/plan", Json.object().put("release_id", shop.released("one", manifest)));
        assertThat(plan.code()).isEmpty();
        return plan.json().path("warnings");
    }

    private void rename(String path, String name) {
        assertThat(shop.client().patch(path, Json.object().put("name", name)).code())
                .isEmpty();
    }

    private void awaitSuccess(String deployId) {
        TestNode.await(
                "succeeded",
                () -> shop.client()
                        .get(shop.org() + "/deploys/" + deployId)
                        .json()
                        .path("status")
                        .asText()
                        .equals("succeeded"));
    }
}
