package dev.vt.control.transport.machineapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.edge.EdgeTable;
import dev.vt.api.proto.EdgeHello;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class EdgeRoutesTest {
    private static final EdgeTable.HttpOptions PASSWORD =
            new EdgeTable.HttpOptions(null, null, null, null, null, null, "0".repeat(64), null, null, null);

    private static final List<EdgeTable.Route> ROUTES = List.of(
            route("raw", "tcp_raw", null, null),
            route("plain", "http", "plain.test", null),
            route("root", "http", "shop.test", null),
            route("admin", "http", "shop.test", PASSWORD),
            route("wildcard", "http", "*.tenants.test", null));

    private static EdgeTable.Route route(
            String id, String kind, @Nullable String hostname, EdgeTable.@Nullable HttpOptions options) {
        return new EdgeTable.Route(
                id,
                "org_1",
                "env_1",
                kind,
                hostname,
                443,
                "off",
                List.of(),
                false,
                "round_robin",
                null,
                null,
                null,
                options == null ? null : "/admin",
                options,
                List.of());
    }

    private static List<String> sentTo(boolean servesHttp, boolean takesOptions) {
        EdgeHello edge = EdgeHello.newBuilder()
                .setServesHttp(servesHttp)
                .setTakesHttpOptions(takesOptions)
                .build();
        return EdgeRoutes.understoodBy(edge, ROUTES).stream()
                .map(EdgeTable.Route::routeId)
                .toList();
    }

    @Test
    void anEdgeWithoutOptionsGetsNoRouteOfAHostnameThatHasThem() {
        assertThat(sentTo(true, true)).containsExactly("raw", "plain", "root", "admin", "wildcard");
        assertThat(sentTo(true, false)).containsExactly("raw", "plain");
        assertThat(sentTo(false, false)).containsExactly("raw");
    }

    @Test
    void anOlderEdgeGetsNeitherUdpNorPlainHttpNorSharedIpv4() {
        EdgeTable.Route raw = route("raw", "tcp_raw", null, null);
        EdgeTable.Route plain = new EdgeTable.Route(
                "plain",
                "org_1",
                "env_1",
                "http",
                "own.test",
                80,
                "off",
                List.of(),
                false,
                "round_robin",
                null,
                null,
                List.of());
        List<EdgeTable.Route> all = List.of(raw.withSharedIpv4(true), route("dns", "udp", null, null), plain);
        EdgeHello.Builder edge = EdgeHello.newBuilder().setServesHttp(true).setTakesHttpOptions(true);

        assertThat(EdgeRoutes.understoodBy(edge.build(), all)).containsExactly(raw);
        assertThat(EdgeRoutes.understoodBy(edge.setServesSharedPorts(true).build(), all))
                .isEqualTo(all);
    }
}
