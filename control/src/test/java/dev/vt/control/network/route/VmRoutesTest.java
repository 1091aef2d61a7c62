package dev.vt.control.network.route;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.NodeNetwork.RoutedPort;
import dev.vt.api.node.NodePlan;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests routes to standalone VMs through the HTTP API. */
class VmRoutesTest {
    private static final String IMAGE = "registry.test/db:17";

    @RegisterExtension
    final TestServer server = new TestServer();

    private Shop shop;
    private String vm;

    @BeforeEach
    void createVm() {
        shop = Shop.on(server);
        server.images().put(IMAGE, "db");
        vm = server.operator()
                .post("/v1/vms", Json.object().put("name", "db").put("image", IMAGE))
                .id();
    }

    @Test
    void aRouteServesWhileItsVmRunsAndIsDeletedWithIt() {
        try (TestNode node = TestNode.on(server, "worker-1")) {
            String route = create(server.operator()).id();
            assertThat(get("/v1/vms/" + vm + "/routes").at("/items/0/id").asText())
                    .isEqualTo(route);
            assertThat(backends()).isZero();

            server.operator().send("POST", "/v1/vms/" + vm + "/start", null);
            await("a backend", () -> backends() == 1);
            RoutedPort open =
                    new RoutedPort(get("/v1/vms/" + vm).path("overlay_ipv6").asText(), 22, false);
            await("the port is open", () -> routedPorts(node).equals(List.of(open)));

            server.operator().delete("/v1/vms/" + vm + "?force=true");
            await("no route", () -> get(shop.env() + "/routes").path("items").isEmpty());
            assertThat(create(server.operator()).code()).isEqualTo("invalid_argument");
        }
    }

    @Test
    void onlyOperatorsExposeThePortsOfAVm() {
        ObjectNode token = Json.object().put("name", "routes");
        token.putArray("scopes").add("routes:read").add("routes:write");
        TestClient member = server.with(server.operator()
                .post("/v1/auth/tokens", token)
                .json()
                .path("secret")
                .asText());
        assertThat(create(member).code()).isEqualTo("forbidden");

        String path = shop.org() + "/routes/" + create(server.operator()).id();
        ObjectNode change = Json.object();
        change.putObject("target").put("port", 5432);
        assertThat(member.patch(path, change).code()).isEqualTo("forbidden");
        JsonNode target = server.operator().patch(path, change).resource().path("target");
        assertThat(target.path("vm_id").asText()).isEqualTo(vm);
        assertThat(target.path("port").asInt()).isEqualTo(5432);
    }

    private TestReply create(TestClient client) {
        ObjectNode body = Json.object().put("kind", "tcp_raw").put("listen_port", 2222);
        body.put("target_vm_id", vm).putObject("target").put("port", 22);
        return client.post(shop.env() + "/routes", body);
    }

    private JsonNode get(String path) {
        return server.operator().get(path).json();
    }

    private int backends() {
        return get(shop.env() + "/endpoints").at("/items/0/ready_backends").asInt(-1);
    }

    private static List<RoutedPort> routedPorts(TestNode node) {
        NodePlan plan = node.plan();
        return plan == null || plan.network() == null
                ? List.of()
                : plan.network().routedPorts();
    }
}
