package dev.vt.control.network.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.crypto.ca.KnownCertificate;
import dev.vt.control.fleet.edge.Edge;
import dev.vt.control.fleet.edge.Edges.RouteOnEdge;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.network.route.RouteEndpoint.OnEdge;
import dev.vt.control.network.route.RouteEndpoint.Reason;
import dev.vt.control.network.route.RouteEndpoint.State;
import dev.vt.kernel.Json;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RouteEndpointTest {
    private static final List<Edge> EDGES = List.of(edge("edge_1", "2001:db8::1"), edge("edge_2", "2001:db8::2"));

    private static Edge edge(String id, String address) {
        AggregateRow row = new AggregateRow(id, null, null, null, null, 1, Instant.EPOCH, Instant.EPOCH, null, 1);
        return new Edge(
                row, id, "active", "", Json.array().add(address), new KnownCertificate("fp", null, null, null), null);
    }

    private static RouteOnEdge on(String edge, String status) {
        return new RouteOnEdge(edge, status, null);
    }

    private static Route route(String ipv4, @Nullable String challenge) {
        RouteDefinition tls = RouteEventCodecTest.TLS;
        AggregateRow row =
                new AggregateRow("rt_1", "org_1", null, null, "env_1", 1, Instant.EPOCH, Instant.EPOCH, null, 1);
        return new Route(
                row,
                new RouteDefinition(
                        tls.kind(),
                        tls.hostname(),
                        443,
                        tls.target(),
                        "off",
                        false,
                        List.of(),
                        ipv4,
                        false,
                        "round_robin",
                        0,
                        false,
                        "api"),
                challenge,
                false);
    }

    private static RouteEndpoint of(List<RouteOnEdge> reports, int backends) {
        return RouteEndpoint.of(route("off", null), EDGES, reports, backends, null);
    }

    @Test
    void aFaultOfTheHttpProxyIsNotReportedAsATakenPort() {
        assertThat(of(List.of(new RouteOnEdge("edge_1", "failed", "http_proxy_down")), 1)
                        .cause())
                .contains("HTTP proxy");
        assertThat(of(List.of(new RouteOnEdge("edge_1", "failed", "certificate_unusable")), 1)
                        .reason())
                .isEqualTo(RouteEndpoint.Reason.CERTIFICATE_FAILED);
    }

    @Test
    void aRouteServesOnTheEdgesThatHaveIt() {
        assertThat(of(List.of(on("edge_1", "bound"), on("edge_2", "failed")), 2))
                .isEqualTo(new RouteEndpoint(
                        List.of("2001:db8::1"),
                        State.SERVING,
                        null,
                        2,
                        List.of(
                                new OnEdge("edge_1", List.of("2001:db8::1"), "bound", false),
                                new OnEdge("edge_2", List.of("2001:db8::2"), "failed", false))));
    }

    /** The reason for the rejection is not shown, because it may name another org's route. */
    @Test
    void anEdgeThatHasSaidNothingOrRefusedItsTableIsShown() {
        Edge refusing = new Edge(
                EDGES.getFirst().row(),
                "edge_1",
                "active",
                "",
                Json.array().add("2001:db8::1"),
                EDGES.getFirst().certificate(),
                "route rt_9 has an invalid port");
        assertThat(RouteEndpoint.of(
                                route("off", null),
                                List.of(refusing, EDGES.get(1)),
                                List.of(on("edge_2", "bound")),
                                1,
                                null)
                        .json(route("off", null))
                        .path("edges")
                        .toString())
                .isEqualTo(
                        "[{\"edge_id\":\"edge_1\",\"addresses\":[\"2001:db8::1\"],\"status\":\"pending\","
                                + "\"outdated\":true},"
                                + "{\"edge_id\":\"edge_2\",\"addresses\":[\"2001:db8::2\"],\"status\":\"bound\",\"outdated\":false}]");
    }

    @Test
    void eachReasonIsCausedAndExplained() {
        List<RouteOnEdge> bound = List.of(on("edge_1", "bound"));
        Route open = route("off", null);
        HttpOptions page = new HttpOptions(false, false, false, false, 0, List.of(), "", "", "Back soon", false);
        Route closed = new Route(open.row(), open.definition().with(page), null, false);
        Map<Reason, RouteEndpoint> caused = Map.of(
                Reason.MAINTENANCE,
                RouteEndpoint.of(closed, EDGES, bound, 0, null),
                Reason.PENDING_VERIFICATION,
                RouteEndpoint.of(route("off", "vtc_1"), EDGES, bound, 1, null),
                Reason.EDGE_NOT_APPLIED,
                of(List.of(), 2),
                Reason.BIND_FAILED,
                of(List.of(on("edge_1", "failed")), 2),
                Reason.NO_READY_BACKEND,
                of(bound, 0),
                Reason.CERTIFICATE_PENDING,
                of(bound, 1).withCertificate(new RouteCertificates.Unavailable(false, "being issued")),
                Reason.CERTIFICATE_FAILED,
                of(bound, 1).withCertificate(new RouteCertificates.Unavailable(true, "refused")),
                Reason.IPV4_NOT_ENABLED,
                RouteEndpoint.of(route("also", null), EDGES, bound, 1, null));

        assertThat(caused.keySet()).containsExactlyInAnyOrder(Reason.values());
        caused.forEach((reason, endpoint) -> {
            ObjectNode json = endpoint.json(route("off", "vtc_1"));
            assertThat(json.path("reason_code").asText())
                    .isEqualTo(reason.name().toLowerCase(Locale.ROOT));
            assertThat(json.path("detail").asText()).isNotEmpty();
        });
        assertThat(of(List.of(on("edge_gone", "bound")), 2).reason()).isEqualTo(Reason.EDGE_NOT_APPLIED);
    }

    @Test
    void theRecordThatProvesAHostnameIsShown() {
        Route pending = route("off", "vtc_1");

        assertThat(RouteEndpoint.of(pending, EDGES, List.of(), 0, null)
                        .json(pending)
                        .path("verification")
                        .toString())
                .isEqualTo("{\"record_type\":\"TXT\",\"record_name\":\"_vt-challenge.shop.example.com\","
                        + "\"record_value\":\"vtc_1\"}");
    }

    @Test
    void sharedIpv4NeedsAnAllowedPortAndIsOptInForOlderRoutes() {
        List<String> all = List.of("1-65535");
        Route older = route("off", null);
        Route newer = new Route(older.row(), older.definition(), null, true);
        RouteEndpoint serving =
                new RouteEndpoint(List.of("2001:db8::1", "192.0.2.1"), RouteEndpoint.State.SERVING, null, 1, List.of());

        assertThat(older.usesSharedIpv4(all)).isFalse();
        assertThat(route("also", null).usesSharedIpv4(all)).isTrue();
        assertThat(serving.withSharedPorts(newer, all, null)).isEqualTo(serving);
        RouteEndpoint outside = serving.withSharedPorts(newer, List.of("1"), null);
        assertThat(outside.reason()).isEqualTo(RouteEndpoint.Reason.IPV4_NOT_ENABLED);
        assertThat(outside.addresses()).containsExactly("2001:db8::1");
    }
}
