package dev.vt.control.compute.instance.report;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestServer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Parsing of boot timings, and the metrics derived from them. */
class BootPhasesTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    @Test
    void aBootIsMeasuredOnceHoweverOftenItBecomesReady() {
        Shop shop = Shop.on(server);
        try (TestNode node = TestNode.on(server, "worker")) {
            shop.deployed("one", Shop.MANIFEST);
            await("an instance", () -> node.running().size() == 1);
            String id = node.running().getFirst();
            node.report(id, "booting", "volume_attach_failed");
            for (String status : List.of("ready", "booting", "ready", "booting")) {
                node.report(id, status);
                await(
                        status,
                        () -> shop.client()
                                .get(shop.org() + "/instances/" + id)
                                .json()
                                .path("status")
                                .asText()
                                .equals(status));
            }
            assertThat(server.operator().get("/metrics").toString())
                    .containsPattern("vt_boot_phase_seconds_sum.*phase=\"rootfs\",start=\"snapshot\"} 0.5")
                    .contains(
                            "vt_volume_attach_seconds_sum{result=\"failed\"} 0.125",
                            "vt_volume_attach_seconds_sum{result=\"succeeded\"} 0.125")
                    .doesNotContain("phase=\"devices\"");
        }
    }
}
