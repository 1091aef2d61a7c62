package dev.vt.control.compute.usage;

import com.google.protobuf.ByteString;
import dev.vt.api.proto.EdgeHeartbeat;
import dev.vt.api.proto.FromEdge;
import dev.vt.api.proto.FromNode;
import dev.vt.api.proto.ToEdge;
import dev.vt.api.proto.ToNode;
import dev.vt.control.testing.RaftServers;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestStream;
import dev.vt.kernel.Json;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a server shows the requests of an edge that is connected to another server. */
@Tag("cluster")
class UsageServersTest extends RaftServers {
    private static final String INSTANCE = "inst_01k9ejze95es8r65rzyjka792g";

    private static TestMember enroll(Server server, String kind) {
        String created = server.send(
                        "POST", "/v1/enrollment-tokens", Json.object().put("kind", kind))
                .body();
        String secret = Json.parse(created).path("secret").asText();
        return TestMember.enrolled(server.dataDir, server.running().grpcPort(), kind, secret, kind + "1");
    }

    @Test
    void serversShareRequestRates() throws IOException {
        Server first = founded("a");
        Server second = joined("b", first);
        FromNode usage = TestMember.heartbeat(
                "{\"instances\": [{\"instance_id\": \"" + INSTANCE + "\", \"phase\": \"ready\"}]}");
        FromEdge rates = FromEdge.newBuilder()
                .setHeartbeat(EdgeHeartbeat.newBuilder()
                        .setObservedJson(
                                ByteString.copyFromUtf8("{\"requests_per_second\": {\"" + INSTANCE + "\": 2.5}}")))
                .build();
        try (TestMember edge = enroll(first, "edge");
                TestMember node = enroll(second, "node")) {
            String path = "/v1/nodes/" + node.id();
            await("the node is replicated", () -> second.send("GET", path, null).statusCode() == 200);
            TestStream<FromEdge, ToEdge> edgeStream = edge.follow();
            TestStream<FromNode, ToNode> nodeStream = node.hello();

            await("the second server shows the first server's edge", () -> {
                edgeStream.send(rates);
                nodeStream.send(usage);
                return second.get(path + "/metrics").findValues("requests_per_second").stream()
                        .anyMatch(rate -> rate.asDouble() == 2.5);
            });
        }
    }
}
