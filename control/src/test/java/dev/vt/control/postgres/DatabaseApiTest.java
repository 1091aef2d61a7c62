package dev.vt.control.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.People;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What requests change and refuse. No database runs. */
class DatabaseApiTest {
    @RegisterExtension
    static final TestServer server = TestServer.still();

    private static TestReply create(Shop shop, String name) {
        server.images().put("registry.test/postgres:17", "postgres");
        String project = shop.client().get(shop.app()).json().path("project_id").asText();
        return shop.client()
                .post(
                        shop.org() + "/databases",
                        Json.object()
                                .put("project_id", project)
                                .put("name", name)
                                .put("image", "registry.test/postgres:17"));
    }

    private static String attachment(Shop shop, String id) {
        return shop.org() + "/databases/" + id + "/attachments/" + shop.envId();
    }

    private static List<String> secrets(Shop shop) {
        return shop.client().get(shop.env() + "/secrets").json().path("keys").findValuesAsText("name");
    }

    private static JsonNode policies(Shop shop) {
        return shop.client().get(shop.env() + "/network-policies").json().path("items");
    }

    @Test
    void attachingCanBeRepeatedReplacedAndUndone() {
        Shop shop = Shop.on(server);
        TestClient client = shop.client();
        String one = create(shop, "one").id();
        String two = create(shop, "two").id();
        assertThat(create(shop, "one").code()).isEqualTo("name_taken");
        assertThat(create(shop, "No_Name").code()).isEqualTo("invalid_argument");

        assertThat(client.put(attachment(shop, one), Json.object())
                        .resource()
                        .at("/attachments/0/ready")
                        .asBoolean(true))
                .isFalse();
        assertThat(client.put(attachment(shop, one), Json.object()).receiptStatus())
                .isEqualTo("unchanged");
        assertThat(secrets(shop)).containsExactly("DATABASE_URL");
        assertThat(client.delete(shop.org() + "/databases/" + one).code()).isEqualTo("in_use");

        assertThat(client.put(attachment(shop, two), Json.object()).code()).isEqualTo("name_taken");
        assertThat(client.put(attachment(shop, two), Json.object().put("replace", true))
                        .receiptStatus())
                .isEqualTo("applied");
        assertThat(client.get(shop.org() + "/databases/" + one).json().path("attachments"))
                .isEmpty();
        assertThat(policies(shop)).hasSize(1);

        assertThat(client.delete(attachment(shop, two)).receiptStatus()).isEqualTo("applied");
        assertThat(secrets(shop)).isEmpty();
        assertThat(policies(shop)).isEmpty();
        assertThat(client.put(attachment(shop, two), Json.object()).receiptStatus())
                .isEqualTo("applied");
        assertThat(policies(shop)).hasSize(1);
    }

    @Test
    void settingsThatCouldRunCodeOrBreakBackupsAreRefused() {
        Shop shop = Shop.on(server);
        String path = shop.org() + "/databases/" + create(shop, "main").id() + "/settings";
        Map.of(
                        "archive_command",
                        "true",
                        "fsync",
                        "off",
                        "work_men",
                        "1MB",
                        "work_mem",
                        "1\n2",
                        "shared_preload_libraries",
                        "/tmp/own")
                .forEach((name, value) -> {
                    ObjectNode body = Json.object();
                    body.putObject("settings").put(name, value);
                    assertThat(shop.client().patch(path, body).code()).as(name).isEqualTo("invalid_argument");
                });
        JsonNode valid = Json.parse("{\"settings\": {\"work_mem\": \"8MB\"}}");
        assertThat(shop.client().patch(path, valid).receiptStatus()).isEqualTo("applied");
        assertThat(shop.client().patch(path, valid).receiptStatus()).isEqualTo("unchanged");
    }

    @Test
    void detachingLeavesASecretThatTheUserHasChanged() {
        Shop shop = Shop.on(server);
        String id = create(shop, "main").id();
        shop.client().put(attachment(shop, id), Json.object());
        ObjectNode change = Json.object();
        change.putObject("set").putObject("DATABASE_URL").put("base64", "ZWxzZXdoZXJl");
        assertThat(shop.client().patch(shop.env() + "/secrets", change).status())
                .isEqualTo(200);

        shop.client().delete(attachment(shop, id));

        assertThat(secrets(shop)).containsExactly("DATABASE_URL");
    }

    @Test
    void theUrlStillBelongsToTheAttachmentAfterTheOrgIsRenamed() {
        Shop shop = Shop.on(server);
        String attachment = attachment(shop, create(shop, "main").id());
        shop.client().put(attachment, Json.object());
        assertThat(shop.client()
                        .patch(shop.org(), Json.object().put("name", "renamed"))
                        .code())
                .isEmpty();

        assertThat(shop.client().delete(attachment).receiptStatus()).isEqualTo("applied");

        assertThat(secrets(shop)).isEmpty();
    }

    @Test
    void detachingIsRefusedWhileAProcessRefersToTheSecret() {
        Shop shop = Shop.on(server);
        String attachment = attachment(shop, create(shop, "main").id());
        shop.client().put(attachment, Json.object());
        shop.deployed("one", """
                schema_version = "v1"
                [processes.worker]
                command = ["work", "${secret:DATABASE_URL}"]
                substitute_secrets = true
                resources.memory = "256Mi"
                """);

        assertThat(shop.client().delete(attachment).code()).isEqualTo("secrets_missing");

        assertThat(secrets(shop)).containsExactly("DATABASE_URL");
        assertThat(policies(shop)).hasSize(1);
    }

    @Test
    void theAppOfADatabaseCannotBeChangedDirectly() {
        Shop shop = Shop.on(server);
        TestClient client = shop.client();
        client.put(attachment(shop, create(shop, "main").id()), Json.object());
        String app = shop.org() + "/apps/"
                + client.get(shop.org() + "/apps?name=pg-main")
                        .json()
                        .at("/items/0/id")
                        .asText();
        String env = shop.org() + "/envs/"
                + client.get(app + "/envs").json().at("/items/0/id").asText();

        assertThat(List.of(
                        client.patch(app, Json.object().put("name", "other")),
                        client.patch(env, Json.object().put("protected", false)),
                        client.post(env + "/secrets/confirm-none", Json.object()),
                        client.post(env + "/routes", Json.parse("""
        {"kind": "tcp_raw", "listen_port": 25432, "target": {"process_type": "postgres", "port": 5432}}""")),
                        client.delete(shop.org() + "/network-policies/"
                                + policies(shop).at("/0/id").asText()),
                        client.delete(env)))
                .allSatisfy(reply -> assertThat(reply.toString()).contains("invalid_state", "vt postgres"));
        assertThat(client.patch(env, Json.object().put("log_days", 30)).status())
                .isEqualTo(200);
    }

    @Test
    void theDataOfAProtectedEnvironmentNeedsAnAdminEvenAfterDetaching() {
        Shop shop = Shop.on(server);
        String id = create(shop, "main").id();
        String path = shop.org() + "/databases/" + id;
        TestClient developer =
                People.member(server, "dev@example.com", "developer").console();
        assertThat(developer.put(attachment(shop, id), Json.object()).receiptStatus())
                .isEqualTo("applied");
        shop.client().patch(shop.env(), Json.object().put("protected", true));
        shop.client().delete(attachment(shop, id));

        assertThat(List.of(
                        developer.put(attachment(shop.another("blog"), id), Json.object()),
                        developer
                                .key("restore-by-developer")
                                .post(path + "/restore", Json.object().put("name", "copy")),
                        developer.delete(path)))
                .allSatisfy(reply -> assertThat(reply.code()).isEqualTo("protected_env"));
        assertThat(shop.client()
                        .post(path + "/restore", Json.object().put("name", "copy"))
                        .toString())
                .contains("the cluster has no backup store");
        assertThat(server.operator().get("/v1/problems").toString()).contains("database_not_backed_up");
    }

    @Test
    void aReadUrlCanBeAddedToAnAttachmentAndIsRemovedWithIt() {
        Shop shop = Shop.on(server);
        String main = attachment(shop, create(shop, "main").id());
        String other = attachment(shop, create(shop, "other").id());
        ObjectNode reads = Json.object().put("read_variable", "READ_URL");
        shop.client().put(main, Json.object());

        assertThat(shop.client().put(main, reads).receiptStatus()).isEqualTo("applied");
        assertThat(shop.client().put(main, reads).receiptStatus()).isEqualTo("unchanged");
        assertThat(secrets(shop)).containsExactly("DATABASE_URL", "READ_URL");
        assertThat(shop.client().put(other, reads.put("variable", "OTHER_URL")).code())
                .isEqualTo("name_taken");
        assertThat(shop.client()
                        .put(other, reads.put("read_variable", "DATABASE_URL").put("replace", true))
                        .code())
                .isEqualTo("name_taken");

        shop.client().delete(main);
        assertThat(secrets(shop)).isEmpty();
    }

    @Test
    void aStandbyNeedsASecondNodeAndASwitchoverAStandby() {
        Shop shop = Shop.on(server);
        TestReply main = create(shop, "main");
        ObjectNode pair = Json.object()
                .put("project_id", main.resource().path("project_id").asText())
                .put("name", "pair")
                .put("standby", true);

        assertThat(shop.client().post(shop.org() + "/databases", pair).toString())
                .contains("node_not_eligible", "a second node");
        assertThat(shop.client()
                        .post(
                                shop.org() + "/databases/" + main.id() + "/switchover",
                                Json.object().put("force", true))
                        .toString())
                .contains("invalid_state", "vt postgres standby add main");
    }

    @Test
    void aRegionWithoutANodeIsRefused() {
        Shop shop = Shop.on(server);
        ObjectNode body = Json.object()
                .put(
                        "project_id",
                        create(shop, "main").resource().path("project_id").asText())
                .put("name", "far")
                .put("region", "sin");

        assertThat(shop.client().post(shop.org() + "/databases", body).toString())
                .contains("region sin has no node");
    }
}
