package dev.vt.control.apps.secret;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.People;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SecretExportTest {
    @RegisterExtension
    static final TestServer server = TestServer.still();

    private static TestClient signInToCli(People.Person person) {
        JsonNode started = server.anonymous()
                .post("/v1/auth/device/start", Json.object().put("client_name", "vt"))
                .json();
        person.console()
                .post(
                        "/v1/auth/device/decide",
                        Json.object()
                                .put("user_code", started.path("user_code").asText())
                                .put("decision", "approve"));
        return server.with(server.anonymous()
                .post(
                        "/v1/auth/device/token",
                        Json.object()
                                .put("device_code", started.path("device_code").asText()))
                .json()
                .path("access_token")
                .asText());
    }

    @Test
    void valuesNeedAnOwnerWhoAuthenticatedRecentlyAndEachExportIsAudited() {
        Shop shop = Shop.on(server);
        ObjectNode body = Json.object();
        body.putObject("set").putObject("TOKEN").put("base64", "c2VjcmV0");
        shop.client().patch(shop.env() + "/secrets", body);
        Function<TestClient, TestReply> export = client -> client.post(shop.env() + "/secrets/export", Json.object());
        People.Person owner = People.member(server, "second-owner@example.com", "owner");
        TestClient cli = signInToCli(owner);

        assertThat(export.apply(cli).json().at("/values/TOKEN/base64").asText()).isEqualTo("c2VjcmV0");
        assertThat(export.apply(owner.console()).status()).isEqualTo(200);
        assertThat(export.apply(owner.token(List.of("secrets:write"), null)).code())
                .isEqualTo("step_up_required");
        assertThat(export.apply(signInToCli(People.member(server, "admin@example.com", "admin")))
                        .code())
                .isEqualTo("forbidden");

        server.advance(Duration.ofMinutes(11));
        assertThat(export.apply(cli).code()).isEqualTo("step_up_required");
        assertThat(export.apply(owner.console()).code()).isEqualTo("step_up_required");
        TestNode.await(
                "both exports are audited",
                () -> shop.client()
                                .get(shop.org() + "/audit")
                                .json()
                                .path("items")
                                .valueStream()
                                .filter(entry -> entry.path("action").asText().equals("secrets.export")
                                        && entry.path("decision").asText().equals("allow"))
                                .count()
                        == 2);
    }
}
