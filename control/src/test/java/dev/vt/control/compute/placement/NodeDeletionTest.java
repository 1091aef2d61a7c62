package dev.vt.control.compute.placement;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Deleting a node from the cluster. */
class NodeDeletionTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @RegisterExtension
    final TestServer server = new TestServer();

    private static void until(TestServer server, List<FakeNode> nodes, BooleanSupplier condition)
            throws InterruptedException {
        Instant deadline = Instant.now().plus(LIMIT);
        while (true) {
            long head = server.control().store().head();
            nodes.forEach(FakeNode::obey);
            if (condition.getAsBoolean()) {
                return;
            }
            assertThat(Instant.now()).isBefore(deadline);
            server.control().store().await(head + 1, Duration.ofMillis(200));
        }
    }

    private static List<JsonNode> instances(Shop shop, String status) {
        List<JsonNode> out = new ArrayList<>();
        shop.client().get(shop.env() + "/instances").json().path("items").forEach(instance -> {
            if (instance.path("status").asText().equals(status)) {
                out.add(instance);
            }
        });
        return out;
    }

    @Test
    void aNodeWithInstancesStaysUnlessItIsForcedAndSilent() throws InterruptedException {
        Shop shop = Shop.on(server);
        FakeNode lost = FakeNode.join(server, 1, 4_096);
        shop.deployed("one", Shop.MANIFEST);
        until(server, List.of(lost), () -> instances(shop, "ready").size() == 1);
        String instance = instances(shop, "ready").getFirst().path("id").asText();

        TestReply used = server.operator().delete("/v1/nodes/" + lost.id());
        assertThat(used.code()).isEqualTo("in_use");
        assertThat(used.json().at("/details/users/0").asText()).isEqualTo(instance);
        assertThat(server.operator()
                        .delete("/v1/nodes/" + lost.id() + "?force=true")
                        .code())
                .isEqualTo("invalid_state");

        lost.become("active", "offline");
        TestReply forced = server.operator().delete("/v1/nodes/" + lost.id() + "?force=true");
        assertThat(forced.receiptStatus()).isEqualTo("applied");
        JsonNode ended =
                shop.client().get(shop.org() + "/instances/" + instance).json();
        assertThat(ended.path("status").asText()).isEqualTo("stopped");
        assertThat(ended.path("reason_code").asText()).isEqualTo("node_offline");

        FakeNode next = FakeNode.join(server, 2, 4_096);
        until(server, List.of(next), () -> instances(shop, "ready").size() == 1);
        assertThat(instances(shop, "ready").getFirst().path("node_id").asText()).isEqualTo(next.id());
    }

    @Test
    void aDeletedNodeIsNotShownAndDeletingItAgainChangesNothing() {
        FakeNode node = FakeNode.join(server, 1, 4_096);

        assertThat(server.operator().delete("/v1/nodes/" + node.id()).receiptStatus())
                .isEqualTo("applied");

        assertThat(server.operator().get("/v1/nodes").json().path("items")).isEmpty();
        assertThat(server.operator().get("/v1/nodes/" + node.id()).code()).isEqualTo("resource_deleted");
        assertThat(server.operator().delete("/v1/nodes/" + node.id()).receiptStatus())
                .isEqualTo("unchanged");
        assertThat(server.operator()
                        .post("/v1/nodes/" + node.id() + "/activate", Json.object())
                        .code())
                .isEqualTo("resource_deleted");
    }

    @Test
    void deletionClosesTheStreamAndFreesTheNameButNotTheAddress() {
        try (TestMember first = TestMember.enrolled(server, "node", "n1")) {
            var link = first.hello();
            link.next();
            String address = server.operator()
                    .get("/v1/nodes/" + first.id())
                    .json()
                    .path("overlay_ipv6")
                    .asText();

            assertThat(server.operator().delete("/v1/nodes/" + first.id()).receiptStatus())
                    .isEqualTo("applied");

            assertThat(link.end().isOk()).isFalse();
            try (TestMember second = TestMember.enrolled(server, "node", "n1")) {
                assertThat(second.id()).isNotEqualTo(first.id());
                assertThat(server.operator()
                                .get("/v1/nodes/" + second.id())
                                .json()
                                .path("overlay_ipv6")
                                .asText())
                        .isNotEqualTo(address);
            }
        }
    }
}
