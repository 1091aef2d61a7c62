package dev.vt.control.fleet.edge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Decision;
import dev.vt.kernel.Json;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An enrolled edge becomes active when it first connects, and is revoked if it never does. */
class EdgeMonitorTest {
    @RegisterExtension
    final TestServer server = TestServer.still();

    private JsonNode edge(String id) {
        return server.operator().get("/v1/edges/" + id).json();
    }

    /** Runs the monitor once, as the leader would. */
    private int monitored() {
        Edges edges = new Edges(server.control().store(), server.control().system());
        return new EdgeMonitor(edges, Clock.fixed(server.now(), ZoneOffset.UTC))
                .reconcile()
                .changed();
    }

    @Test
    void anEdgeThatEnrolledAndNeverCameIsGivenUp() {
        try (TestMember silent = TestMember.enrolled(server, "edge", "e1");
                TestMember late = TestMember.enrolled(server, "edge", "e2")) {
            assertThat(edge(silent.id()).path("state").asText()).isEqualTo("enrolled");
            assertThat(edge(silent.id()).path("reason_code").isNull()).isTrue();
            server.advance(Duration.ofMinutes(11));
            assertThat(edge(silent.id()).path("reason_code").asText()).isEqualTo("enrolment_stuck");
            assertThat(monitored()).isZero();

            assertThat(Json.parse(late.follow().next().getTableJson().toByteArray())
                            .has("withdrawn"))
                    .as("it serves from its first table on")
                    .isFalse();
            assertThat(edge(late.id()).path("state").asText()).isEqualTo("active");

            server.advance(Duration.ofMinutes(50));
            assertThat(monitored()).isEqualTo(1);
            assertThat(edge(silent.id()).path("state").asText()).isEqualTo("revoked");
            assertThat(edge(late.id()).path("state").asText()).isEqualTo("active");
            assertThat(monitored()).isZero();
        }
    }

    /** An edge whose enrollment event was written by an older version is active even if it never connected. */
    @Test
    void anEdgeEnrolledByAnOlderVersionIsActive() {
        String old = "{\"name\":\"e\",\"addresses\":[],\"cert_fingerprint\":\"ab\"}";
        String id = "edge_00000000000000000000000001";
        server.control()
                .system()
                .asSystem(
                        "test",
                        draft -> draft.expect(Edge.key(id), 0)
                                .append(new NewEvent(
                                        Edge.key(id), "edge.enrolled", Owner.NONE, (ObjectNode) Json.parse(old))));

        assertThat(edge(id).path("state").asText()).isEqualTo("active");
        EdgeState state = new EdgeState.Member(EdgeState.Admission.ACTIVE);
        for (EdgeCommand command : List.of(new EdgeCommand.Confirm(), new EdgeCommand.GiveUp())) {
            assertThat(EdgeDecider.decide(state, command)).isEqualTo(Decision.unchanged());
        }
    }
}
