package dev.vt.control.framework.resource;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The lifecycle that all resources share, tested on projects and environments. */
class ResourceFeatureTest {
    @RegisterExtension
    static final TestServer server = TestServer.still();

    private static String path(String rest) {
        return "/v1/orgs/" + server.orgId() + rest;
    }

    private static TestReply createProject() {
        return server.operator()
                .post(path("/projects"), Json.object().put("name", "web").put("description", "sells"));
    }

    private static JsonNode lastPayload(TestReply reply) {
        long eventId = reply.json().at("/receipt/event_id").asLong();
        return server.operator()
                .get(path("/events?after_event_id=" + (eventId - 1)))
                .json()
                .at("/items/0/payload");
    }

    @Test
    void aClusterResourceHasNoOwnerAndAClusterWideName() {
        String path = "/v1/placement-policies";
        TestReply created = server.operator().post(path, Json.object().put("name", "fast"));
        String item = path + "/" + created.id();

        assertThat(server.operator().get(item).json().has("org_id")).isFalse();
        assertThat(server.operator().get(path + "?name=fast").json().path("items"))
                .hasSize(1);
        assertThat(server.operator()
                        .post(path, Json.object().put("name", "fast"))
                        .code())
                .isEqualTo("name_taken");
        assertThat(server.operator().patch(item, Json.object()).receiptStatus()).isEqualTo("unchanged");
        assertThat(server.operator()
                        .patch(item, Json.object().put("priority", 7))
                        .resource()
                        .path("priority")
                        .asInt())
                .isEqualTo(7);

        assertThat(server.operator().delete(item).receiptStatus()).isEqualTo("applied");
        assertThat(server.operator().get(item).code()).isEqualTo("resource_deleted");
        assertThat(server.operator().patch(item, Json.object()).code()).isEqualTo("resource_deleted");
        assertThat(server.operator()
                        .post(path, Json.object().put("name", "fast"))
                        .status())
                .isEqualTo(201);
    }

    @Test
    void anUpdateAppendsOnlyWhatChanges() {
        TestClient client = server.operator();
        String item = path("/projects/" + createProject().id());

        TestReply same = client.patch(item, Json.object().put("name", "web").put("description", "sells"));
        TestReply changed = client.patch(item, Json.object().put("name", "web").put("description", "buys"));

        assertThat(same.json().at("/receipt/status").asText()).isEqualTo("unchanged");
        assertThat(lastPayload(changed)).isEqualTo(Json.object().put("description", "buys"));
    }

    @Test
    void aDeletedResourceCannotBeReadOrUpdatedButCanBeDeletedAgain() {
        TestClient client = server.operator();
        String item = path("/projects/" + createProject().id());

        assertThat(client.delete(item).json().at("/receipt/changes/0/op").asText())
                .isEqualTo("delete");

        assertThat(client.get(item).code()).isEqualTo("resource_deleted");
        assertThat(client.patch(item, Json.object()).code()).isEqualTo("resource_deleted");
        assertThat(client.delete(item).json().at("/receipt/status").asText()).isEqualTo("unchanged");
        assertThat(client.get(path("/projects?name=web")).json().path("items")).isEmpty();
        assertThat(client.get(path("/projects?name=web&include_deleted=true"))
                        .json()
                        .path("items"))
                .hasSize(1);
        assertThat(createProject().status()).as("the name is free again").isEqualTo(201);
    }

    @Test
    void anUnknownResourceIsNotFound() {
        TestClient client = server.operator();
        String item = path("/projects/prj_" + "0".repeat(26));

        assertThat(List.of(client.get(item), client.patch(item, Json.object()), client.delete(item)))
                .extracting(TestReply::code)
                .containsOnly("not_found");
    }

    @Test
    void aReceiptListsTheParentFirstAndHasOneLineForSeveralEvents() {
        TestClient client = server.operator();
        String app = client.post(
                        path("/apps"),
                        Json.object().put("project_id", createProject().id()).put("name", "shop"))
                .id();
        TestReply env =
                client.post(path("/apps/" + app + "/envs"), Json.object().put("name", "prod"));

        TestReply updated = client.patch(
                path("/envs/" + env.id()), Json.object().put("name", "live").put("log_redaction", false));

        assertThat(env.json().at("/receipt/ids").fieldNames()).toIterable().containsExactly("app", "env");
        assertThat(updated.resource().path("resource_version").asInt())
                .isEqualTo(env.resource().path("resource_version").asInt() + 2);
        assertThat(updated.json().at("/receipt/changes").findValuesAsText("name"))
                .containsExactly("live");
    }
}
