package dev.vt.control.alerts;

import static dev.vt.control.testing.TestNode.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.testing.TestServer;
import java.time.Duration;
import java.util.List;

/** Runs the alert monitor of a test server at its usual interval, by advancing the clock. */
record Monitor(TestServer server) {
    private static final int INTERVAL_SECONDS = 5;

    void runFor(int seconds) {
        server.control().alertMonitor().reconcile();
        for (int passed = 0; passed < seconds; passed += INTERVAL_SECONDS) {
            server.advance(Duration.ofSeconds(INTERVAL_SECONDS));
            server.control().alertMonitor().reconcile();
        }
    }

    /** @param base the path of an org, or {@code /v1/cluster} */
    List<JsonNode> notifications(String base, String channelId) {
        return server.operator()
                .get(base + "/alert-notifications?limit=200&channel_id=" + channelId)
                .json()
                .path("items")
                .valueStream()
                .toList();
    }

    void awaitDelivery(String base, String channelId) {
        await(
                "all notifications are delivered",
                () -> notifications(base, channelId).stream()
                        .allMatch(each -> each.path("status").asText().equals("delivered")));
    }
}
