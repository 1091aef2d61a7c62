package dev.vt.control.fleet.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NodeAddressesTest {
    @RegisterExtension
    final TestServer server = TestServer.still();

    @Test
    void edgeOnSameHostFollowsNewAddress() {
        try (TestMember node = TestMember.enrolled(server, "node", "one");
                TestMember edge = TestMember.enrolled(server, "edge", "one")) {
            assertThat(setAddresses(node, List.of("192.0.2.7")).status()).isEqualTo(200);

            assertThat(server.operator().get("/v1/nodes/" + node.id()).json().path("underlay"))
                    .extracting(JsonNode::asText)
                    .containsExactly("192.0.2.7");
            assertThat(server.operator().get("/v1/edges/" + edge.id()).json().path("addresses"))
                    .extracting(JsonNode::asText)
                    .containsExactly("192.0.2.7");
        }
    }

    @Test
    void unusableAddressesAreRefused() {
        try (TestMember node = TestMember.enrolled(server, "node", "one")) {
            for (String address :
                    List.of("example.com", "10.1", "192.0.2.7/24", "192.0.2.7:80", "127.0.0.1", "fe80::1", "::", "")) {
                assertThat(setAddresses(node, List.of(address))
                                .json()
                                .path("code")
                                .asText())
                        .as(address)
                        .isEqualTo("invalid_argument");
            }
            assertThat(setAddresses(node, List.of()).status()).isEqualTo(400);
        }
    }

    private TestReply setAddresses(TestMember node, List<String> addresses) {
        return server.operator().patch("/v1/nodes/" + node.id(), Json.toTree(Map.of("underlay", addresses)));
    }
}
