package dev.vt.control.apps.secret;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SecretShredderTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    private static ObjectNode set(int value) {
        ObjectNode body = Json.object();
        String text = Integer.toString(value);
        body.putObject("set")
                .putObject("A")
                .put("base64", Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
        return body;
    }

    /**
     * Retains the current version, the ten before it and one that an instance uses, and the names and fingerprints of
     * all.
     */
    @Test
    void unusedValuesAreShreddedAndTheirEventsRemain() {
        Shop shop = Shop.on(server);
        String secrets = shop.env() + "/secrets";
        SecretDelivery delivery = server.control().secretDelivery();
        String first = shop.client()
                .patch(secrets, set(0))
                .resource()
                .path("version_id")
                .asText();
        for (int i = 1; i <= SecretShredder.RETAINED_VERSIONS + 1; i++) {
            assertThat(delivery.open(first)).as("version 1 of " + i).isPresent();
            shop.client().patch(secrets, set(i));
        }
        TestNode.await("the oldest is gone", () -> delivery.open(first).isEmpty());
        JsonNode versions = shop.client().get(secrets + "/versions").json().path("items");
        assertThat(versions.findValuesAsText("shredded").stream().filter("true"::equals))
                .hasSize(1);
        assertThat(server.operator()
                        .get("/v1/cluster/events?after_event_id=0&limit=1000&type=secret_bundle.")
                        .json()
                        .path("items")
                        .findValuesAsText("event_type"))
                .contains("secret_bundle.material_shredded")
                .filteredOn("secret_bundle.version_set"::equals)
                .hasSize(SecretShredder.RETAINED_VERSIONS + 2);
        assertThat(shop.client()
                        .post(secrets + "/rollback", Json.object().put("number", 1))
                        .code())
                .isEqualTo("invalid_state");
        assertThat(shop.client()
                        .post(secrets + "/rollback", Json.object().put("number", 2))
                        .status())
                .isEqualTo(200);
    }
}
