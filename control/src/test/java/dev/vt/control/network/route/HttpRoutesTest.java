package dev.vt.control.network.route;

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
import java.util.Optional;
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
    }

    private static Shop deployed(Shop shop) {
        server.succeed(shop.deployed("one", PROCESS));
        return shop;
    }

    @Test
    void environmentsOfOneOrgShareAHostnameByPathUntilItsLastRouteIsDeleted() {
        Shop shop = shop();
        Shop blog = deployed(shop.another("blog"));
        Shop stranger = shop.inAnotherOrg("outsider");
        stranger.deployed("one", PROCESS);
        String root = create(shop, http("shared.test")).id();
        String posts =
                create(blog, http("shared.test").put("path_prefix", "/blog")).id();

        assertThat(create(blog, http("shared.test")).json().path("detail").asText())
                .isEqualTo("another environment of the org has a route for shared.test:443");
        assertThat(shop.route("shared.test").code()).isEqualTo("hostname_taken");
        assertThat(create(stranger, http("shared.test").put("path_prefix", "/other"))
                        .code())
                .isEqualTo("hostname_taken");

        shop.client().delete(shop.org() + "/routes/" + root);
        assertThat(claimHolder("shared.test")).contains(blog.envId());
        assertThat(blog.route("shared.test").code()).isEqualTo("route_kind_conflict");
        shop.client().delete(shop.org() + "/routes/" + posts);
        assertThat(claimHolder("shared.test")).isEmpty();
        assertThat(shop.route("shared.test").status()).isEqualTo(201);
        assertThat(create(blog, http("shared.test").put("listen_port", 8443)).code())
                .isEqualTo("hostname_taken");
    }

    private static Optional<String> claimHolder(String hostname) {
        return server.control()
                .store()
                .read(handle -> handle.createQuery(
                                "SELECT owner_id FROM log.claims WHERE scope = 'hostname' AND key = :key")
                        .bind("key", hostname)
                        .mapTo(String.class)
                        .findOne());
    }

    @Test
    void onlyAnAdminAddsAnEnvironmentToAHostname() {
        Shop shop = shop();
        Shop blog = deployed(shop.another("blog"));
        TestClient developer = People.member(server, "dev@example.com", "developer")
                .token(List.of("deploys:write", "routes:write"), null);
        create(shop, http("joined.test"));
        String manifest = PROCESS + route("joined.test", "kind = \"http\"\npath_prefix = \"/blog\"");
        ObjectNode deploy = Json.object().put("release_id", blog.released("two", manifest));
        ObjectNode feed = http("joined.test").put("path_prefix", "/feed");

        assertThat(developer.post(blog.env() + "/routes", feed).code()).isEqualTo("forbidden");
        assertThat(developer.post(blog.env() + "/deploys", deploy).code()).isEqualTo("forbidden");
        assertThat(blog.deploy(deploy).status()).isEqualTo(202);
        assertThat(developer.post(blog.env() + "/routes", feed).status()).isEqualTo(201);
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

    private static JsonNode stored(Shop shop, String hostname) {
        return shop.client()
                .get(shop.env() + "/routes")
                .json()
                .path("items")
                .valueStream()
                .filter(route -> route.path("hostname").asText().equals(hostname))
                .findFirst()
                .orElseThrow();
    }

    private static TestReply change(Shop shop, String hostname, String options) {
        return shop.client()
                .patch(
                        shop.org() + "/routes/"
                                + stored(shop, hostname).path("id").asText(),
                        Json.object().set("options", Json.parse(options)));
    }

    @Test
    void aChangeKeepsTheOptionsThatItDoesNotName() {
        Shop shop = shop();
        ObjectNode body = http("options.test");
        body.putObject("options").put("sticky", true).put("max_body_bytes", 1000);
        create(shop, body);

        change(shop, "options.test", "{\"sticky\": false, \"allow\": [\"192.0.2.0/24\"]}");
        assertThat(stored(shop, "options.test").path("options"))
                .isEqualTo(Json.parse("{\"max_body_bytes\": 1000, \"allow\": [\"192.0.2.0/24\"]}"));
        change(shop, "options.test", "{\"max_body_bytes\": 0, \"allow\": []}");
        assertThat(stored(shop, "options.test").has("options")).isFalse();
    }

    @Test
    void invalidOptionsAreRefused() {
        Shop shop = shop();
        create(shop, http("invalid.test"));
        for (String options : List.of(
                "{\"strip_prefix\": true}",
                "{\"allow\": [\"office\"]}",
                "{\"password_sha256\": \"secret\"}",
                "{\"redirect_to\": \"http://other.test\"}",
                "{\"redirect_to\": \"https://other.test/path\"}",
                "{\"redirect_to\": \"https://invalid.test:443\"}")) {
            assertThat(change(shop, "invalid.test", options).code()).as(options).isEqualTo("invalid_argument");
        }
        shop.route("passthrough.test");
        assertThat(change(shop, "passthrough.test", "{\"sticky\": true}").code())
                .isEqualTo("invalid_argument");
    }

    @Test
    void aDeployKeepsThePasswordAndTheMaintenancePageAndOwnsTheOtherOptions() {
        Shop shop = shop();
        String hash = "ab".repeat(32);
        server.succeed(shop.deployed("one", PROCESS + route("owned.test", "kind = \"http\"\nsticky = true")));

        assertThat(change(shop, "owned.test", "{\"compress\": true}").code()).isEqualTo("owned_by_deploy");
        TestReply reply =
                change(shop, "owned.test", "{\"password_sha256\": \"" + hash + "\", \"maintenance\": \"Soon\"}");
        assertThat(reply.json().toString()).doesNotContain(hash);
        server.succeed(shop.deployed("one", PROCESS + route("owned.test", "kind = \"http\"\nmax_body = \"1Mi\"")));

        assertThat(stored(shop, "owned.test").path("options"))
                .isEqualTo(Json.parse(
                        "{\"max_body_bytes\": 1048576, \"password_protected\": true, \"maintenance\": \"Soon\"}"));
    }

    @Test
    void redirectFromAddsARouteThatGoesAwayWithTheKey() {
        Shop shop = shop();
        server.succeed(shop.deployed(
                "one", PROCESS + route("apex.test", "kind = \"http\"\nredirect_from = [\"WWW.apex.test\"]")));
        assertThat(stored(shop, "www.apex.test").at("/options/redirect_to").asText())
                .isEqualTo("https://apex.test");

        server.succeed(shop.deployed("one", PROCESS + route("apex.test", "kind = \"http\"")));
        assertThat(endpoints(shop))
                .extracting(endpoint -> endpoint.path("url").asText())
                .containsExactly("https://apex.test");
    }

    @Test
    void aWildcardAndTheNamesUnderItBelongToOneOrg() {
        Shop shop = shop();
        Shop stranger = shop.inAnotherOrg("stranger");
        stranger.deployed("one", PROCESS);
        assertThat(create(shop, http("*.Tenants.test")).status()).isEqualTo(201);
        assertThat(create(shop, http("own.tenants.test")).status()).isEqualTo(201);
        assertThat(create(stranger, http("other.tenants.test")).code()).isEqualTo("hostname_taken");

        assertThat(create(stranger, http("first.shared.test")).status()).isEqualTo(201);
        assertThat(create(shop, http("*.shared.test")).code()).isEqualTo("hostname_taken");
        for (String hostname : List.of("*.test", "a.*.b.test", "*a.b.test", "*.*.b.test")) {
            assertThat(create(shop, http(hostname)).code()).as(hostname).isEqualTo("hostname_invalid");
        }
        assertThat(shop.route("*.passthrough.test").code()).isEqualTo("hostname_invalid");
    }

    @Test
    void plainHttpBesidePassthroughNeedsNoCertificate() {
        Shop shop = shop();
        server.succeed(shop.deployed(
                "two",
                PROCESS
                        + route("own.test", "kind = \"http\"\nlisten_port = 80")
                        + route("own.test", "listen_port = 8444")));

        assertThat(endpoints(shop))
                .extracting(endpoint -> endpoint.path("url").asText())
                .containsExactlyInAnyOrder("http://own.test", "");
        List<Route> certified = server.control().store().read(Routes::http);
        assertThat(certified).noneMatch(route -> route.name().startsWith("own.test"));
    }
}
