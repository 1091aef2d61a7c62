package dev.vt.control.iam.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.testing.People;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A stream ends when its caller loses the permission that opened it, although the token stays valid. */
@Timeout(60)
class StreamAccessTest {
    private static final String NDJSON = "application/x-ndjson";

    @RegisterExtension
    static final TestServer server = TestServer.still();

    private static String endReason(HttpResponse<InputStream> stream) throws IOException {
        assertThat(stream.statusCode()).isEqualTo(200);
        try (InputStream in = stream.body()) {
            List<String> lines = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            JsonNode last = Json.parse(lines.getLast());
            assertThat(last.path("type").asText()).isEqualTo("end");
            return last.path("reason").asText();
        }
    }

    @Test
    void removingAMemberEndsTheirLogAndEventStreams() throws Exception {
        Shop shop = Shop.on(server);
        People.Person ann = People.member(server, "ann@example.com", "developer");
        TestClient token = ann.token(List.of("logs:read", "events:read"), null);
        HttpResponse<InputStream> logs = token.stream(shop.env() + "/logs/stream", NDJSON);
        HttpResponse<InputStream> events = token.stream(shop.org() + "/events/stream", NDJSON);

        String member = shop.client()
                .get(shop.org() + "/members")
                .json()
                .path("items")
                .valueStream()
                .filter(item -> item.path("email").asText().equals(ann.email()))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asText();
        shop.client().delete(shop.org() + "/members/" + member);

        assertThat(endReason(logs)).isEqualTo("not_found");
        assertThat(endReason(events)).isEqualTo("not_found");
    }

    @Test
    void removingTheOperatorFlagEndsTheClustersEventStream() throws IOException {
        People.Person bob = People.user(server, "bob@example.com");
        String flag = "/v1/users/" + bob.userId() + "/operator";
        assertThat(server.operator()
                        .post(flag, Json.object().put("operator", true))
                        .status())
                .isEqualTo(200);
        HttpResponse<InputStream> events =
                People.signIn(server, bob.userId(), bob.email()).token(List.of("cluster:read"), null).stream(
                        "/v1/cluster/events/stream", NDJSON);

        server.operator().post(flag, Json.object().put("operator", false));

        assertThat(endReason(events)).isEqualTo("forbidden");
    }
}
