package dev.vt.control.apps.env;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.testing.People;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Changes that weaken a protected environment require an admin; routine work does not. */
class ProtectionTest {
    private static final List<String> SCOPES =
            List.of("apps:write", "envs:write", "deploys:write", "routes:write", "volumes:write");

    @RegisterExtension
    final TestServer server = new TestServer();

    private Shop shop;
    private TestClient developer;

    @BeforeEach
    void protect() {
        shop = Shop.on(server);
        shop.client().patch(shop.env(), json("{'protected': true}"));
        developer = People.member(server, "dev@example.com", "developer").token(SCOPES, null);
    }

    private static JsonNode json(String text) {
        return Json.parse(text.replace('\'', '"'));
    }

    private static TestReply succeeds(TestReply reply) {
        assertThat(reply.status()).as(reply.toString()).isBetween(200, 202);
        return reply;
    }

    private TestReply needsAdmin(Function<TestClient, TestReply> change) {
        TestReply refused = change.apply(developer);
        assertThat(refused.code()).as(refused.toString()).isEqualTo("protected_env");
        return succeeds(change.apply(shop.client()));
    }

    @Test
    void namesLogsNetworkAndStoppingAProcess() {
        needsAdmin(client -> client.patch(shop.env(), json("{'name': 'live'}")));
        needsAdmin(client -> client.patch(shop.app(), json("{'name': 'store'}")));
        succeeds(developer.patch(shop.app(), json("{'description': 'sells things'}")));
        succeeds(developer.patch(shop.env(), json("{'log_days': 10}")));
        needsAdmin(client -> client.patch(shop.env(), json("{'log_days': 9}")));
        needsAdmin(client -> client.put(shop.env() + "/egress", json("{'mode': 'none'}")));

        Shop other = shop.another("blog");
        succeeds(developer.patch(other.app(), json("{'name': 'news'}")));
        String inbound = needsAdmin(client -> client.post(
                        shop.env() + "/network-policies", json("{'from_env_id': '" + other.envId() + "', 'port': 80}")))
                .id();
        String outbound = succeeds(developer.post(
                        other.env() + "/network-policies", json("{'from_env_id': '" + shop.envId() + "', 'port': 80}")))
                .id();
        needsAdmin(client -> client.delete(shop.org() + "/network-policies/" + inbound));
        needsAdmin(client -> client.delete(shop.org() + "/network-policies/" + outbound));

        String optional = Shop.MANIFEST + "[processes.web.scaling]\nmin = 0\n";
        shop.deployed("one", Shop.MANIFEST);
        JsonNode stopping = json("{'release_id': '" + shop.released("two", optional) + "'}");
        needsAdmin(client -> client.post(shop.env() + "/deploys", stopping));
        succeeds(developer.patch(shop.env() + "/scale", json("{'scales': [{'process_type': 'web', 'desired': 2}]}")));
        needsAdmin(client ->
                client.patch(shop.env() + "/scale", json("{'scales': [{'process_type': 'web', 'desired': 0}]}")));
    }

    @Test
    void volumesTheirBackupsAndTheirSnapshots() {
        try (TestNode node = TestNode.on(server, "worker")) {
            await(
                    "the node",
                    () -> server.operator()
                            .get("/v1/nodes/" + node.id())
                            .json()
                            .path("state")
                            .asText()
                            .equals("active"));
            String manifest = Shop.MANIFEST + "[[processes.web.mounts]]\nvolume = \"data\"\npath = \"/data\"\n"
                    + "[processes.db.resources]\nmemory = \"64Mi\"\n[[volumes]]\nname = \"data\"\nsize = \"1Gi\"\n";
            shop.deployed("one", manifest);
            JsonNode unsafe =
                    json("{'release_id': '" + shop.released("two", manifest + "backup_enabled = false\n") + "'}");
            needsAdmin(client -> client.post(shop.env() + "/deploys", unsafe));

            // The volume belongs to the org, and is protected only through its attachment.
            String id = succeeds(
                            developer.post(shop.org() + "/volumes", json("{'name': 'rows', 'size_bytes': 1073741824}")))
                    .id();
            String volume = shop.org() + "/volumes/" + id;
            await(
                    "the volume",
                    () -> shop.client()
                            .get(volume)
                            .json()
                            .path("status")
                            .asText()
                            .equals("available"));
            succeeds(developer.patch(volume, json("{'name': 'tables'}")));
            succeeds(shop.client()
                    .post(
                            shop.env() + "/attachments",
                            json("{'volume_id': '" + id + "', 'process_type': 'db', 'mount_path': '/db'}")));

            needsAdmin(client -> client.patch(volume, json("{'backup_enabled': false}")));
            succeeds(developer.patch(volume, json("{'backup_enabled': true}")));
            needsAdmin(client -> client.patch(volume, json("{'name': 'old'}")));
            String snapshot = succeeds(developer.post(volume + "/snapshots", Json.object()))
                    .id();
            assertThat(developer.delete(shop.org() + "/snapshots/" + snapshot).code())
                    .isEqualTo("protected_env");
            assertThat(developer
                            .post(volume + "/move", json("{'target_node_id': '" + node.id() + "'}"))
                            .code())
                    .isEqualTo("protected_env");
        }
    }
}
