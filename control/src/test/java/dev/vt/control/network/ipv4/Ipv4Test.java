package dev.vt.control.network.ipv4;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.EventGoldens;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the allocation, release and cooldown of IPv4 addresses, and the routes that use them. */
class Ipv4Test {
    private static final String ALLOCATION = "ip4_01k9ejze95es8r65rzyjka7901";

    @RegisterExtension
    final TestServer server = TestServer.still();

    @Test
    void eventsAreGolden() {
        ObjectNode enabled = Json.object().put("allocation_id", ALLOCATION).put("ipv4_address", "192.0.2.1");
        EventGoldens.check(Ipv4Feature.class, "ipv4", "ipv4_enabled", Ipv4Projection.ENABLED, enabled);
        EventGoldens.check(
                Ipv4Feature.class,
                "ipv4",
                "ipv4_disabled",
                Ipv4Projection.DISABLED,
                enabled.deepCopy().put("forced", false));
    }

    @Test
    void theFirstThatIsNeitherTakenNorExcludedIsGiven() {
        Ipv4Pool pool = Ipv4Pool.of(List.of("192.0.2.0/30", "198.51.100.255/32"), List.of("192.0.2.0/31"));

        assertThat(pool.free(Set.of())).contains("192.0.2.2");
        assertThat(pool.free(Set.of("192.0.2.2", "192.0.2.3"))).contains("198.51.100.255");
        assertThat(pool.free(Set.of("192.0.2.2", "192.0.2.3", "198.51.100.255")))
                .isEmpty();
    }

    @Test
    void anEnvironmentTakesAnAddressAndItCoolsDownAfterwards() {
        Shop one = Shop.on(server);
        Shop two = one.another("two");
        assertThat(enable(one).code()).as("there is no pool").isEqualTo("ipv4_pool_exhausted");
        pool("192.0.2.7/32");

        TestReply enabled = enable(one);

        assertThat(enabled.status()).as(enabled.toString()).isEqualTo(200);
        assertThat(enabled.resource().path("address").asText()).isEqualTo("192.0.2.7");
        assertThat(enable(one).receiptStatus()).isEqualTo("unchanged");
        assertThat(enable(two).code()).isEqualTo("ipv4_pool_exhausted");
        assertThat(one.client().delete(one.env() + "/ipv4").status()).isEqualTo(200);
        assertThat(enable(two).code()).as("it cools down").isEqualTo("ipv4_pool_exhausted");
        server.advance(Duration.ofHours(25));
        assertThat(enable(two).status()).isEqualTo(200);
        assertThat(two.client().delete(two.env()).status()).isEqualTo(200);
        server.advance(Duration.ofHours(25));
        assertThat(enable(one).status()).as("it went with its environment").isEqualTo(200);
    }

    @Test
    void aRouteMayNeedTheAddressAndKeepsItThen() {
        Shop shop = Shop.on(server);
        shop.deployed("one", Shop.MANIFEST);
        assertThat(route(shop).code()).isEqualTo("ipv4_not_enabled");
        pool("192.0.2.0/30");
        enable(shop);

        assertThat(route(shop).status()).isEqualTo(201);

        TestReply refused = shop.client().delete(shop.env() + "/ipv4");
        assertThat(refused.code()).isEqualTo("ipv4_in_use");
        assertThat(shop.client().delete(shop.env() + "/ipv4?force=true").status())
                .isEqualTo(200);
        JsonNode now = shop.client().get(shop.env() + "/ipv4").json();
        assertThat(now.path("enabled").asBoolean()).isFalse();
    }

    private static TestReply enable(Shop shop) {
        return shop.client().send("PUT", shop.env() + "/ipv4", null);
    }

    private static TestReply route(Shop shop) {
        ObjectNode body = Json.object().put("hostname", "four.example.com").put("ipv4", "required");
        body.putObject("target").put("process_type", "web").put("port", 8443);
        return shop.client().post(shop.env() + "/routes", body);
    }

    private void pool(String range) {
        ObjectNode body = Json.object();
        body.putObject("document").putObject("network").putArray("ipv4_pool").add(range);
        TestReply reply = server.operator().ifMatch(0).put("/v1/cluster/config", body);
        assertThat(reply.status()).as(reply.toString()).isEqualTo(200);
    }
}
