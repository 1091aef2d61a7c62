package dev.vt.control.deploy.launch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.images.ImageHealthCheck;
import dev.vt.kernel.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LaunchFeatureTest {
    @RegisterExtension
    static final TestServer server = TestServer.still();

    private static JsonNode hostname(Shop shop) {
        return shop.client().get(shop.env() + "/default-hostname").json().path("hostname");
    }

    private static TestReply setDomain(String domain) {
        ObjectNode body = Json.object();
        body.putObject("document").putObject("edge").put("app_domain", domain);
        return server.operator().ifMatch(0).put("/v1/cluster/config", body);
    }

    @Test
    void equalNamesInTwoOrgsGetDifferentHostnamesUnderTheAppDomain() {
        Shop shop = Shop.on(server);
        Shop one = shop.inAnotherOrg("blog");
        Shop two = shop.another("blog");
        assertThat(hostname(one).isNull()).isTrue();
        assertThat(setDomain("*.apps.test").status()).isEqualTo(422);
        assertThat(setDomain("apps.test").status()).isEqualTo(200);

        assertThat(List.of(hostname(one).asText(), hostname(two).asText()))
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("blog-prod-[0-9a-f]{8}\\.apps\\.test"));
    }

    @Test
    void theLongestNamesStillFitOneLabel() {
        assertThat(LaunchFeature.label("a".repeat(64), "b".repeat(32), "env_1")).hasSize(63);
    }

    @Test
    void thePortsOfAnImageAreReported() {
        Shop shop = Shop.on(server);
        server.images().put("registry.test/web:1", "web");
        assertThat(shop.client()
                        .post(shop.app() + "/inspect-image", Json.object().put("image_ref", "registry.test/web:1"))
                        .json()
                        .path("exposed_ports")
                        .toString())
                .isEqualTo("[\"8443/tcp\"]");
    }

    @Test
    void theHealthCheckOfAnImageIsReported() {
        Shop shop = Shop.on(server);
        ImageHealthCheck check = new ImageHealthCheck(List.of("/bin/check"), 5, 3, 0, 2);
        server.images().put("registry.test/web:1", "web", List.of(), check);

        assertThat(shop.client()
                        .post(shop.app() + "/inspect-image", Json.object().put("image_ref", "registry.test/web:1"))
                        .json()
                        .path("health_check"))
                .isEqualTo(Json.toTree(check));
    }
}
