package dev.vt.control.apps.scale;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the path from the heartbeats of edges to instances and the HTTP API. */
class AutoscalerTest {
    @RegisterExtension
    static final TestServer server = new TestServer();

    private static FromEdge heartbeat(String instanceId, int inFlight) {
        String observed =
                "{\"requests_per_second\": {}, \"requests_in_flight\": {\"%s\": %d}}".formatted(instanceId, inFlight);
        return FromEdge.newBuilder()
                .setHeartbeat(EdgeHeartbeat.newBuilder().setObservedJson(ByteString.copyFromUtf8(observed)))
                .build();
    }

    private static JsonNode status(Shop shop) {
        return shop.client().get(shop.env() + "/scale").json().at("/processes/0/autoscale");
    }

    @Test
    void theRequestsOfAllEdgesAddInstancesUpToTheLimit() {
        Shop shop = Shop.on(server);
        try (TestNode node = TestNode.on(server, "n1");
                TestMember first = TestMember.enrolled(server, "edge", "e1");
                TestMember second = TestMember.enrolled(server, "edge", "e2")) {
            shop.confirmNone();
            shop.deployed("v1", Shop.MANIFEST + "[processes.web.scaling]\nmax = 3\ntarget_requests = 10\n");
            await("no data", () -> status(shop).path("summary").asText().contains("unknown: no edge reports"));
            String instanceId = node.running().getFirst();
            var silent = second.follow();
            first.follow().send(heartbeat(instanceId, 5));
            await(
                    "some data",
                    () -> status(shop).path("summary").asText().contains("not scaling down: an edge does not report"));

            silent.send(heartbeat(instanceId, 40));

            await("three instances", () -> node.running().size() == 3);
            assertThat(status(shop).findValuesAsText("reason"))
                    .containsExactly("45.0 requests in flight (target: 10 per instance); limited by scaling.max");
        }
    }
}
