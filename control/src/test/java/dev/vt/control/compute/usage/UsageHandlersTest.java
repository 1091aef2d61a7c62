package dev.vt.control.compute.usage;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.vt.api.proto.EdgeHeartbeat;
import dev.vt.api.proto.FromEdge;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestServer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the path from the heartbeats of a node and an edge to the HTTP API. */
class UsageHandlersTest {
    @RegisterExtension
    static final TestServer server = new TestServer();

    private static JsonNode series(String path) {
        return server.operator().get(path + "/metrics?window=15m").json().path("series");
    }

    private static List<Double> values(String path, String field) {
        return series(path).findValues(field).stream()
                .filter(JsonNode::isNumber)
                .map(JsonNode::asDouble)
                .toList();
    }

    private static String usage(String instanceId, int beat) {
        return """
                {"host": {"uptime_ms": %2$d0000, "cpu_millis_used": %3$d, "memory_bytes": 8192},
                 "instances": [{"instance_id": "%1$s", "phase": "ready",
                                "uptime_ms": %2$d0000, "cpu_millis_used": %4$d, "memory_bytes": 4096}]}""".formatted(instanceId, beat, beat * 15_000, beat * 2_500);
    }

    @Test
    void reportedUsageAppearsOnlyInItsEnvironmentAndOnItsNode() {
        Shop shop = Shop.on(server);
        Shop other = shop.inAnotherOrg("other");
        try (TestNode node = TestNode.on(server, "n1");
                TestMember edge = TestMember.enrolled(server, "edge", "e1")) {
            shop.confirmNone();
            shop.deployed("v1", Shop.MANIFEST);
            await("an instance", () -> !node.running().isEmpty());
            String instanceId = node.running().getFirst();
            String nodePath = "/v1/nodes/" + node.id();
            edge.follow()
                    .send(FromEdge.newBuilder()
                            .setHeartbeat(EdgeHeartbeat.newBuilder()
                                    .setObservedJson(ByteString.copyFromUtf8(
                                            "{\"requests_per_second\": {\"" + instanceId + "\": 2.5}}")))
                            .build());

            node.observes(usage(instanceId, 1));
            await("memory", () -> values(shop.env(), "memory_bytes").contains(4096.0));
            node.observes(usage(instanceId, 2));
            await("CPU", () -> values(shop.env(), "cpu_millis").contains(250.0));

            assertThat(series(shop.env())).hasSize(1);
            assertThat(series(shop.env()).at("/0/id").asText()).isEqualTo(instanceId);
            assertThat(series(shop.env()).at("/0/points")).hasSize(60);
            assertThat(values(shop.env(), "requests_per_second")).containsOnly(2.5);
            await("the node's CPU", () -> values(nodePath, "cpu_millis").contains(1500.0));
            assertThat(series(nodePath).at("/0/name").asText()).isEqualTo("n1");
            assertThat(series(other.env())).isEmpty();
            assertThat(server.operator()
                            .get(other.org() + "/envs/" + shop.envId() + "/metrics")
                            .code())
                    .isEqualTo("not_found");
        }
    }

    @Test
    void theWindowDefaultsToAnHourAndIsValidated() {
        String path = Shop.on(server).env() + "/metrics";

        assertThat(server.operator().get(path).json().path("step_seconds").asInt())
                .isEqualTo(60);
        assertThat(server.operator().get(path + "?window=2d").code()).isEqualTo("invalid_argument");
        assertThat(server.operator().get("/v1/nodes/node_unknown/metrics").code())
                .isEqualTo("not_found");
    }
}
