package dev.vt.control.transport.machineapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.edge.EdgeTable;
import dev.vt.api.edge.EdgeTableChange;
import dev.vt.api.proto.EdgeApplied;
import dev.vt.api.proto.EdgeHeartbeat;
import dev.vt.api.proto.EdgeHello;
import dev.vt.api.proto.FromEdge;
import dev.vt.api.proto.RouteStatus;
import dev.vt.api.proto.ToEdge;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestStream;
import dev.vt.eventlog.EventFilter;
import dev.vt.eventlog.EventReader;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.Json;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class EdgeStreamsTest {
    @RegisterExtension
    static final TestServer server = new TestServer();

    private static final AtomicInteger NAMES = new AtomicInteger();

    private static TestMember edge() {
        return TestMember.enrolled(server, "edge", "edge-" + NAMES.incrementAndGet());
    }

    private static JsonNode shown(TestMember edge) {
        return server.operator().get("/v1/edges/" + edge.id()).json();
    }

    private static EdgeTable table(TestStream<FromEdge, ToEdge> stream) {
        return Json.read(stream.next().getTableJson().toByteArray(), EdgeTable.class);
    }

    private static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as(what).isLessThan(deadline);
            LockSupport.parkNanos(20_000_000);
        }
    }

    @Test
    void anEdgeGetsTheWholeTableFirst() {
        try (TestMember edge = edge()) {
            TestStream<FromEdge, ToEdge> stream = edge.follow();
            EdgeTable table = table(stream);
            assertThat(table.clusterId()).isEqualTo(edge.identity().getClusterId());
            assertThat(table.revision()).isPositive();
            assertThat(shown(edge).path("connected").asBoolean()).isTrue();
            stream.finish();
            await("the end", () -> !shown(edge).path("connected").asBoolean());
        }
    }

    @Test
    void anEdgeThatAsksForThemGetsPingsAndTheServerList() {
        try (TestMember edge = edge()) {
            TestStream<FromEdge, ToEdge> stream =
                    edge.follow(EdgeHello.newBuilder().setTakesPings(true).setTakesServers(true));
            int pings = 0;
            String sender = "";
            for (int i = 0; i < 100 && (pings < 2 || sender.isEmpty()); i++) {
                ToEdge message = stream.next();
                pings += message.hasPing() ? 1 : 0;
                sender = message.hasServers() ? message.getServers().getServerId() : sender;
            }
            assertThat(pings).isGreaterThanOrEqualTo(2);
            assertThat(sender).startsWith("srv_");
        }
    }

    @Test
    void aChangeOfTheConfigurationReachesAConnectedEdge() {
        try (TestMember edge = edge()) {
            TestStream<FromEdge, ToEdge> stream = edge.follow();
            EdgeTable.Settings before = Objects.requireNonNull(table(stream).settings());
            assertThat(before.sniffTimeoutMs()).isEqualTo(200);
            assertThat(before.maxConnectionsPerClient()).isEqualTo(1000);
            ObjectNode document = Json.object();
            document.putObject("document")
                    .putObject("edge")
                    .put("sniff_timeout_ms", 350)
                    .put("drain_seconds", 0);

            assertThat(server.operator()
                            .ifMatch(0)
                            .put("/v1/cluster/config", document)
                            .status())
                    .isEqualTo(200);

            EdgeTable.Settings after = Objects.requireNonNull(table(stream).settings());
            assertThat(after.sniffTimeoutMs()).isEqualTo(350);
            assertThat(after.drainSeconds()).isZero();
            assertThat(after.maxConnectionsPerClient()).isEqualTo(1000);
        }
    }

    @Test
    void anIncrementalEdgeGetsOneFullTableAndThenChanges() {
        try (TestMember edge = edge()) {
            TestStream<FromEdge, ToEdge> stream = edge.follow(true);
            EdgeTable table = table(stream);
            for (String order : new String[] {"drain", "activate"}) {
                server.operator().post("/v1/edges/" + edge.id() + "/" + order, Json.object());

                EdgeTableChange change = Json.read(stream.next().getChangeJson().toByteArray(), EdgeTableChange.class);

                assertThat(change.since()).isEqualTo(table.revision());
                // A table may be newer than its revision, so edges accept an equal revision.
                assertThat(change.revision()).isGreaterThanOrEqualTo(table.revision());
                table = change.applyTo(table);
                assertThat(table.draining()).isEqualTo(order.equals("drain") ? true : null);
            }
            assertThat(table.routes()).isEqualTo(table(edge.follow()).routes());
        }
    }

    /** A withdrawn edge can tell that its routes were not deleted. */
    @Test
    void anEdgeThatIsDisabledIsToldThatItsRoutesAreWithdrawn() {
        try (TestMember edge = edge()) {
            TestStream<FromEdge, ToEdge> stream = edge.follow();
            assertThat(table(stream).withdrawn()).isNull();

            server.operator().post("/v1/edges/" + edge.id() + "/disable", Json.object());

            assertThat(table(stream).withdrawn()).isTrue();
        }
    }

    /** A draining edge retains its routes and is told to shed its clients. */
    @Test
    void anEdgeThatDrainsIsTold() {
        try (TestMember edge = edge()) {
            TestStream<FromEdge, ToEdge> stream = edge.follow();
            assertThat(table(stream).draining()).isNull();

            server.operator().post("/v1/edges/" + edge.id() + "/drain", Json.object());

            EdgeTable told = table(stream);
            assertThat(told.draining()).isTrue();
            assertThat(told.withdrawn()).isNull();
            server.operator().post("/v1/edges/" + edge.id() + "/activate", Json.object());
            assertThat(table(stream).draining()).isNull();
        }
    }

    @Test
    void theAppliedRevisionIsShown() {
        try (TestMember edge = edge()) {
            TestStream<FromEdge, ToEdge> stream = edge.follow();
            long revision = table(stream).revision();
            stream.send(FromEdge.newBuilder()
                    .setApplied(EdgeApplied.newBuilder().setRevision(revision))
                    .build());
            await("applied", () -> shown(edge).path("revision").asLong() == revision);
            stream.send(FromEdge.newBuilder()
                    .setHeartbeat(EdgeHeartbeat.newBuilder().setRevision(revision + 1))
                    .build());
            await("heartbeat", () -> shown(edge).path("revision").asLong() == revision + 1);
        }
    }

    @Test
    void aRouteStatusIsAppendedOncePerChange() {
        try (TestMember edge = edge()) {
            TestStream<FromEdge, ToEdge> stream = edge.follow();
            table(stream);
            for (String status : new String[] {"bound", "bound", "failed", "failed", "bound"}) {
                stream.send(FromEdge.newBuilder()
                        .setRouteStatus(RouteStatus.newBuilder()
                                .setRouteId("rt_1")
                                .setStatus(status)
                                .setReasonCode(status.equals("failed") ? "bind_failed" : ""))
                        .build());
            }
            // Messages are handled in order, so this one marks the end.
            stream.send(FromEdge.newBuilder()
                    .setRouteStatus(RouteStatus.newBuilder().setRouteId("rt_2").setStatus("bound"))
                    .build());
            await("the last status", () -> appendedStatuses(edge).contains("rt_2 bound"));

            assertThat(appendedStatuses(edge)).containsExactly("rt_1 bound", "rt_1 failed", "rt_1 bound", "rt_2 bound");
        }
    }

    private static List<String> appendedStatuses(TestMember edge) {
        EventFilter filter = EventFilter.type("edge.route_status_changed");
        return server.control().store().read(0, EventReader.MAX_LIMIT, filter).events().stream()
                .filter(event -> event.aggregate().id().equals(edge.id()))
                .map(StoredEvent::payload)
                .map(payload -> payload.path("route_id").asText() + " "
                        + payload.path("status").asText())
                .toList();
    }

    @Test
    void aRejectedTableIsRememberedUntilOneIsTaken() {
        try (TestMember edge = edge()) {
            TestStream<FromEdge, ToEdge> stream = edge.follow();
            long revision = table(stream).revision();
            stream.send(FromEdge.newBuilder()
                    .setApplied(EdgeApplied.newBuilder().setRevision(revision).setRejectedReason("duplicate_route"))
                    .build());
            await("rejected", () -> shown(edge).path("rejected_reason").asText().equals("duplicate_route"));
            stream.send(FromEdge.newBuilder()
                    .setRouteStatus(RouteStatus.newBuilder().setRouteId("rt_2").setStatus("bound"))
                    .build());
            await("taken", () -> shown(edge).path("rejected_reason").isNull());

            stream.send(FromEdge.newBuilder()
                    .setApplied(EdgeApplied.newBuilder().setRevision(revision).setRejectedReason("duplicate_route"))
                    .build());
            await("rejected again", () -> !shown(edge).path("rejected_reason").isNull());
            stream.send(FromEdge.newBuilder()
                    .setApplied(EdgeApplied.newBuilder().setRevision(revision))
                    .build());
            await(
                    "applied without a route status",
                    () -> shown(edge).path("rejected_reason").isNull());
        }
    }

    @Test
    void aRevokedEdgeLosesItsStream() {
        try (TestMember edge = edge()) {
            TestStream<FromEdge, ToEdge> stream = edge.follow();
            table(stream);
            server.operator().post("/v1/edges/" + edge.id() + "/revoke", Json.object());
            assertThat(stream.end().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
            assertThat(edge.follow().end().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
        }
    }
}
