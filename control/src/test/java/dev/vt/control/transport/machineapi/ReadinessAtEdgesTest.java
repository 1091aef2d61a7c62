package dev.vt.control.transport.machineapi;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.edge.EdgeTable;
import dev.vt.api.proto.FromEdge;
import dev.vt.api.proto.ToEdge;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestStream;
import dev.vt.kernel.Json;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ReadinessAtEdgesTest {
    private static final int ROUNDS = 5;

    @RegisterExtension
    final TestServer server = new TestServer();

    /** Takes the best of several runs: a busy machine delays some, but periodic polling would delay all. */
    @Test
    void anUnreadyInstanceLeavesEdgeTablesWithinTwoSeconds() {
        Shop shop = Shop.on(server);
        try (TestNode node = TestNode.on(server, "worker-1");
                TestMember edge = TestMember.enrolled(server, "edge", "edge-1")) {
            shop.deployed("one", Shop.MANIFEST);
            await("an instance", () -> node.running().size() == 1);
            String instance = node.running().getFirst();
            TestStream<FromEdge, ToEdge> tables = edge.follow();
            awaitBackends(tables, 1);

            long best = Long.MAX_VALUE;
            for (int i = 0; i < ROUNDS; i++) {
                long began = System.nanoTime();
                node.report(instance, "booting");
                awaitBackends(tables, 0);
                best = Math.min(best, System.nanoTime() - began);
                node.report(instance, "ready");
                awaitBackends(tables, 1);
            }

            assertThat(Duration.ofNanos(best)).isLessThan(Duration.ofSeconds(2));
        }
    }

    private static void awaitBackends(TestStream<FromEdge, ToEdge> tables, int wanted) {
        int found = -1;
        while (found != wanted) {
            byte[] json = tables.next().getTableJson().toByteArray();
            if (json.length > 0) {
                found = Json.read(json, EdgeTable.class).routes().stream()
                        .mapToInt(route -> route.backends().size())
                        .sum();
            }
        }
    }
}
