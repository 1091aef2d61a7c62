package dev.vt.control.cluster.retention;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.iam.auth.Credentials;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** After the test, the fixture replays the log and compares the result with the views. */
class RetentionTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    private long revision;

    @Test
    void finishedRowsAreRemovedAfterTheirPeriodAndOthersStay() {
        assertThat(server.control().eventSchemas().level("retention.applied", 1))
                .isEqualTo(RetentionEvent.FEATURE_LEVEL);
        retain(1, 5);
        Shop shop = Shop.on(server);
        String stopped;
        String running;
        try (TestNode node = TestNode.on(server, "worker")) {
            shop.deployed("one", Shop.MANIFEST);
            await("an instance", () -> node.running().size() == 1);
            stopped = node.running().getFirst();
            shop.deployed("two", Shop.MANIFEST);
            await(
                    "its replacement",
                    () -> column("id FROM instances_desired WHERE finished").contains(stopped));
            running = node.running().getFirst();
        }
        Instant expiry = server.now().plus(Duration.ofHours(1));
        ObjectNode request = Json.object().put("name", "ci").put("expires_at", expiry.toString());
        request.putArray("scopes").add("apps:read");
        TestReply token = server.operator().post("/v1/auth/tokens", request);
        assertThat(token.status()).as(token.toString()).isEqualTo(201);
        String hash = TokenSecrets.hash(token.json().path("secret").asText());
        assertThat(server.control()
                        .store()
                        .side(Credentials.KIND, hash)
                        .orElseThrow()
                        .expiresAt())
                .isBefore(expiry.plus(Duration.ofHours(25)));
        assertThat(column("id FROM enrollment_tokens")).hasSize(1);

        server.advance(Duration.ofDays(3));
        retain(1, 4);

        await(
                "the tokens are removed",
                () -> !column("id FROM tokens").contains(token.id())
                        && column("id FROM enrollment_tokens").isEmpty());
        assertThat(shop.client().get(shop.org() + "/instances/" + stopped).status())
                .isEqualTo(200);

        retain(1, 2);

        await(
                "the instance is removed",
                () -> !column("id FROM instances_status").contains(stopped));
        assertThat(shop.client().get(shop.org() + "/instances/" + stopped).code())
                .isEqualTo("not_found");
        assertThat(column("id FROM instances_desired")).contains(running).doesNotContain(stopped);
        assertThat(column("owner_id FROM ipam")).contains(running).doesNotContain(stopped);
    }

    /** A change of the configuration also wakes the reconciler. */
    private void retain(int credentialsDays, int historyDays) {
        ObjectNode body = Json.object();
        body.putObject("document")
                .putObject("retention")
                .put("credentials_days", credentialsDays)
                .put("history_days", historyDays);
        TestReply set = server.operator().ifMatch(revision++).put("/v1/cluster/config", body);
        assertThat(set.status()).as(set.toString()).isEqualTo(200);
    }

    private List<String> column(String query) {
        return server.control()
                .store()
                .read(handle -> handle.createQuery("SELECT " + query)
                        .mapTo(String.class)
                        .list());
    }
}
