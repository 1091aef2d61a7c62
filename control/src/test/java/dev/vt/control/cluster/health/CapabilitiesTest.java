package dev.vt.control.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class CapabilitiesTest {
    @RegisterExtension
    final TestServer server = TestServer.still();

    private JsonNode capabilities() {
        return server.anonymous().get("/v1/capabilities").json();
    }

    @Test
    void capabilitiesListFeaturesLimitsAndDrivers() {
        assertThat(capabilities().path("api").asText()).isEqualTo("v1");
        assertThat(capabilities().path("features").toString()).contains("\"app\"", "\"node\"");
        assertThat(capabilities().path("schemas")).isNotEmpty();
        assertThat(capabilities().path("limits").path("body_bytes").asLong()).isPositive();
        assertThat(capabilities().path("drivers")).isEmpty();
        try (TestMember node = TestMember.enrolled(server, "node", "n1")) {
            node.hello().next();
            assertThat(capabilities().path("drivers").toString()).isEqualTo("[\"sim\"]");
        }
    }

    /** A request for a feature that this server lacks is refused, not ignored. */
    @Test
    void anUnavailableOperationAnswersNotSupported() {
        String self =
                server.operator().get("/v1/cluster").json().path("server_id").asText();
        assertThat(server.operator()
                        .send("POST", "/v1/servers/" + self + "/snapshot", null)
                        .code())
                .as("there is no Raft log in direct mode")
                .isEqualTo("not_supported");
    }
}
