package dev.vt.control.network.egress;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.NodeNetwork.Destination;
import dev.vt.control.network.egress.Egress.Mode;
import dev.vt.control.testing.EventGoldens;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the egress endpoints and the rules in node plans. */
class EgressTest {
    private static final Destination WIDE = new Destination("2001:db8::/32", 443);
    private static final Destination NARROW = new Destination("2001:db8:1::/48", 443);
    private static final Destination ELSEWHERE = new Destination("2001:db8:1::/48", 80);

    @RegisterExtension
    final TestServer server = TestServer.still();

    private static Egress list(Destination... to) {
        return new Egress(Mode.LIST, List.of(to), true);
    }

    @Test
    void eventsAreGolden() {
        EventGoldens.check(
                EgressFeature.class,
                "egress",
                "egress_set",
                EgressProjection.SET,
                new Egress(Mode.LIST, List.of(WIDE), false).json());
        assertThat(Egress.parse(list(WIDE, NARROW).json())).isEqualTo(list(NARROW, WIDE));
    }

    @Test
    void effectiveEgressIsTheIntersectionOfClusterAndEnvironment() {
        Egress none = new Egress(Mode.NONE, List.of(), false);

        assertThat(Egress.INTERNET.within(Egress.INTERNET)).isEqualTo(Egress.INTERNET);
        assertThat(Egress.INTERNET.within(list(WIDE))).isEqualTo(list(WIDE));
        assertThat(list(WIDE).within(Egress.INTERNET)).isEqualTo(list(WIDE));
        assertThat(list(WIDE).within(list(NARROW, ELSEWHERE))).isEqualTo(list(NARROW));
        assertThat(list(NARROW).within(list(WIDE))).isEqualTo(list(NARROW));
        assertThat(list(ELSEWHERE).within(list(WIDE))).isEqualTo(list());
        assertThat(none.within(Egress.INTERNET)).isEqualTo(none);
        assertThat(Egress.INTERNET.within(none)).isEqualTo(none);
    }

    @Test
    void anEnvironmentShowsItsConfiguredAndEffectiveEgress() {
        Shop shop = Shop.on(server);
        assertThat(shop.client().get(shop.env() + "/egress").json().path("mode").asText())
                .isEqualTo("internet");
        ObjectNode body = Json.object().put("mode", "list");
        body.putArray("rules").addObject().put("cidr", "2001:db8::1/32").put("port", 443);

        TestReply set = shop.client().put(shop.env() + "/egress", body);

        assertThat(set.status()).as(set.toString()).isEqualTo(200);
        assertThat(set.resource().at("/rules/0/cidr").asText()).isEqualTo("2001:db8::/32");
        assertThat(shop.client().put(shop.env() + "/egress", body).receiptStatus())
                .isEqualTo("unchanged");
        config(Json.object().put("egress", "none"));
        JsonNode now = shop.client().get(shop.env() + "/egress").json();
        assertThat(now.path("mode").asText()).isEqualTo("list");
        assertThat(now.at("/effective/mode").asText()).isEqualTo("none");
    }

    @Test
    void ipv4IsReachedByTranslation() {
        Shop shop = Shop.on(server);
        ObjectNode body = Json.object().put("mode", "list").put("ipv4", "nat64");
        body.putArray("rules").addObject().put("cidr", "8.8.8.0/24").put("port", 443);

        TestReply set = shop.client().put(shop.env() + "/egress", body);

        assertThat(set.resource().at("/rules/0/cidr").asText()).isEqualTo("64:ff9b::808:800/120");
        assertThat(set.resource().path("ipv4").asText()).isEqualTo("nat64");
        assertThat(new Egress(Mode.INTERNET, List.of(), false)
                        .within(list(WIDE))
                        .ipv4())
                .isFalse();
    }

    @Test
    void ipv4IsOnUnlessItIsTurnedOff() {
        Shop shop = Shop.on(server);
        String path = shop.env() + "/egress";
        ObjectNode body = Json.object().put("mode", "internet");
        assertThat(shop.client().get(path).json().at("/effective/ipv4").asText())
                .isEqualTo("nat64");
        assertThat(shop.client().put(path, body).receiptStatus()).isEqualTo("unchanged");

        assertThat(shop.client()
                        .put(path, body.put("ipv4", "off"))
                        .resource()
                        .at("/effective/ipv4")
                        .asText())
                .isEqualTo("off");
    }

    @Test
    void theClustersListTakesIpv4Prefixes() {
        Shop shop = Shop.on(server);
        ObjectNode network = Json.object().put("egress", "list");
        network.putArray("egress_list").add("[192.0.2.0/24]:443");
        config(network);

        assertThat(shop.client()
                        .get(shop.env() + "/egress")
                        .json()
                        .at("/effective/rules/0/cidr")
                        .asText())
                .isEqualTo("64:ff9b::c000:200/120");
    }

    @Test
    void anInvalidDestinationOrModeIsRefused() {
        Shop shop = Shop.on(server);
        ObjectNode body = Json.object().put("mode", "list");
        body.putArray("rules").addObject().put("cidr", "example.org").put("port", 443);
        assertThat(shop.client().put(shop.env() + "/egress", body).code()).isEqualTo("invalid_argument");
        assertThat(shop.client()
                        .put(shop.env() + "/egress", body.put("mode", "none"))
                        .code())
                .isEqualTo("invalid_argument");
        assertThat(shop.client()
                        .put(shop.env() + "/egress", Json.object().put("mode", "all"))
                        .code())
                .isEqualTo("invalid_argument");
    }

    private void config(ObjectNode network) {
        ObjectNode body = Json.object();
        body.putObject("document").set("network", network);
        TestReply reply = server.operator().ifMatch(0).put("/v1/cluster/config", body);
        assertThat(reply.status()).as(reply.toString()).isEqualTo(200);
    }
}
