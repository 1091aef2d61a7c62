package dev.vt.control.network.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class HttpRoutesTest {
    @RegisterExtension
    static final TestServer server = TestServer.still();

    private static final String PROCESS = Shop.MANIFEST.substring(0, Shop.MANIFEST.indexOf("[[routes]]"));

    private static Shop shop() {
        Shop shop = Shop.on(server);
        server.succeed(shop.deployed("one", PROCESS));
        return shop;
    }

    private static ObjectNode http(String hostname) {
        ObjectNode body = Json.object().put("kind", "http").put("hostname", hostname);
        body.putObject("target").put("process_type", "web").put("port", "https");
        return body;
    }

    private static TestReply create(Shop shop, ObjectNode body) {
        return shop.client().post(shop.env() + "/routes", body);
    }

    private static String route(String hostname, String keys) {
        return "[[routes]]\nhostname = \"" + hostname + "\"\nprocess = \"web\"\nport = \"https\"\n" + keys + "\n";
    }

    private static List<JsonNode> endpoints(Shop shop) {
        return shop.client()
                .get(shop.env() + "/endpoints")
                .json()
                .path("items")
                .valueStream()
                .toList();
    }

    @Test
    void prefixesShareAHostnameWithinItsEnvironment() {
        Shop shop = shop();
        create(shop, http("Paths.test"));
        create(shop, http("paths.test").put("path_prefix", "/api/"));
        create(shop, http("paths.test").put("kind", "http_terminate").put("listen_port", 8443));

        assertThat(endpoints(shop))
                .extracting(endpoint -> endpoint.path("url").asText())
                .containsExactlyInAnyOrder("https://paths.test", "https://paths.test/api", "https://paths.test:8443");
        assertThat(create(shop, http("paths.test").put("path_prefix", "/api")).code())
                .isEqualTo("hostname_taken");
        assertThat(create(shop, http("paths.test").put("path_prefix", "/")).code())
                .isEqualTo("hostname_taken");
        Shop other = shop.another("other");
        other.deployed("one", PROCESS);
        assertThat(create(other, http("paths.test").put("path_prefix", "/other"))
                        .code())
                .isEqualTo("hostname_taken");
    }

    @Test
    void passthroughIsRefusedUntilTheLastHttpRouteOfTheNameAndPortIsDeleted() {
        Shop shop = shop();
        String first = create(shop, http("mixed.test")).id();
        String second =
                create(shop, http("mixed.test").put("path_prefix", "/b")).id();

        shop.client().delete(shop.org() + "/routes/" + first);
        assertThat(shop.route("mixed.test").code()).isEqualTo("route_kind_conflict");
        shop.client().delete(shop.org() + "/routes/" + second);
        assertThat(shop.route("mixed.test").status()).isEqualTo(201);
        assertThat(create(shop, http("mixed.test").put("path_prefix", "/c")).code())
                .isEqualTo("route_kind_conflict");
        assertThat(create(shop, http("mixed.test").put("listen_port", 8443)).status())
                .isEqualTo(201);
    }

    @Test
    void oneDeployChangesTheKindOfAHostnameInEitherDirection() {
        Shop shop = shop();
        String passthrough = route("swap.test", "");
        String both =
                route("swap.test", "kind = \"http\"") + route("swap.test", "kind = \"http\"\npath_prefix = \"/api\"");

        server.succeed(shop.deployed("one", PROCESS + passthrough));
        server.succeed(shop.deployed("one", PROCESS + both));
        assertThat(endpoints(shop))
                .extracting(endpoint -> endpoint.path("url").asText())
                .containsExactlyInAnyOrder("https://swap.test", "https://swap.test/api");
        server.succeed(shop.deployed("one", PROCESS + passthrough));
        assertThat(endpoints(shop))
                .extracting(endpoint -> endpoint.path("kind").asText())
                .containsExactly("tls_passthrough");
    }

    @Test
    void settingsThatWouldBeIgnoredAreRefused() {
        Shop shop = shop();
        for (String prefix :
                List.of("", "api", "/a//b", "/a/../b", "/.", "/a b", "/a?b", "/a%2Fb", "/" + "a".repeat(256))) {
            assertThat(create(shop, http("bad.test").put("path_prefix", prefix)).code())
                    .as(prefix)
                    .isEqualTo("invalid_argument");
        }
        for (ObjectNode body : List.of(
                http("bad.test").put("proxy_protocol", "v2"),
                http("bad.test").put("allow_no_sni", true),
                http("bad.test").put("ipv4", "also"),
                http("bad.test").put("kind", "tls_passthrough").put("path_prefix", "/api"))) {
            assertThat(create(shop, body).code()).as(body.toString()).isEqualTo("invalid_argument");
        }
        assertThat(create(shop, http("bad.test").put("listen_port", 80)).code()).isEqualTo("port_denied");
        String route = shop.org() + "/routes/"
                + create(shop, http("bad.test").put("path_prefix", "/.well-known"))
                        .id();
        assertThat(shop.client()
                        .patch(route, Json.object().put("allow_no_sni", true))
                        .code())
                .isEqualTo("invalid_argument");
    }
}
