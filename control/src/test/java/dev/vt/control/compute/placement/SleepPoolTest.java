package dev.vt.control.compute.placement;

import static dev.vt.control.testing.TestNode.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Places instances of 1 GiB on a node with 7.1 GiB to allocate. */
class SleepPoolTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    private static String process(String name, int replicas, String sleepAfter) {
        return """
                [processes.%s]
                scaling.min = %d
                sleep_after = "%s"
                resources.memory = "1Gi"
                ports = [{ name = "http", internal = 8080 }]
                """.formatted(name, replicas, sleepAfter);
    }

    @Test
    void instancesThatMaySleepShareAPoolAndOthersGetOnlyTheRest() {
        Shop shop = Shop.on(server);
        try (TestNode node = TestNode.on(server, "worker")) {
            shop.deployed("one", "schema_version = 'v1'\n" + process("idle", 12, "5m") + process("steady", 4, "0s"));

            await(
                    "twelve pooled instances and three others",
                    () -> node.running().size() == 15);
            assertThat(processes(shop).at("/1/reason_code").asText()).isEqualTo("no_capacity_memory");
            assertThat(requireNonNull(node.plan()).sleepPoolBytes() >> 20).isEqualTo(3635);

            JsonNode smaller = Json.parse("{\"document\": {\"scheduler\": {\"sleep_pool_percent\": 1}}}");
            assertThat(server.operator()
                            .ifMatch(0)
                            .put("/v1/cluster/config", smaller)
                            .status())
                    .isEqualTo(200);
            await(
                    "the smaller pool leaves memory for the fourth",
                    () -> node.running().size() == 16);
            assertThat(requireNonNull(node.plan()).sleepPoolBytes())
                    .as("the largest instance")
                    .isEqualTo(1L << 30);
        }
    }

    @Test
    void aSleepingInstanceIsReadyAndShowsWhatItsNodeReports() {
        Shop shop = Shop.on(server);
        try (TestNode node = TestNode.on(server, "worker")) {
            shop.deployed("one", "schema_version = 'v1'\n" + process("idle", 1, "5m"));
            await("an instance", () -> node.running().size() == 1);
            assertThat(requireNonNull(requireNonNull(node.plan())
                                    .instances()
                                    .getFirst()
                                    .workload())
                            .lifecycle()
                            .sleepAfterS())
                    .isEqualTo(300);
            String sleep = """
                    {"state": "sleeping", "since": "2026-01-01T00:06:00Z", "after_seconds": 300, "wakes": 1, "last_wake":
                      {"cause": {"source": "edge", "address": "fd00::1", "port": 8080}, "at": "2026-01-01T00:00:00Z", "duration_ms": 5, "cold": false}}""";

            node.observes("{\"instances\": [{\"instance_id\": \"%s\", \"sleep\": %s}]}"
                    .formatted(node.running().getFirst(), sleep));
            await("it sleeps", () -> processes(shop).at("/0/sleeping").asInt() == 1);

            JsonNode instance =
                    shop.client().get(shop.env() + "/instances").json().at("/items/0");
            assertThat(instance.path("status").asText()).isEqualTo("ready");
            assertThat(instance.path("sleep")).isEqualTo(Json.parse(sleep));
        }
    }

    private static JsonNode processes(Shop shop) {
        return shop.client().get(shop.env() + "/processes").json().path("items");
    }
}
