package dev.vt.edge.table;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.edge.EdgeTable;
import dev.vt.kernel.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds edge tables for tests. */
public final class Tables {
    public static final String CLUSTER = "cls_test";
    public static final String EDGE = "edge_test";

    private final long revision;
    private final List<EdgeTable.Route> routes = new ArrayList<>();
    private EdgeTable.@Nullable Settings settings;
    private @Nullable Boolean withdrawn;
    private @Nullable Boolean draining;
    private @Nullable String region;

    private Tables(long revision) {
        this.revision = revision;
    }

    public static Tables revision(long revision) {
        return new Tables(revision);
    }

    /** @param backends {@code ::1} ports, or {@code address port} pairs as text */
    public Tables tls(String id, String hostname, int port, Integer... backends) {
        return route(id, "tls_passthrough", hostname, port, "off", List.of(), false, "round_robin", backends);
    }

    public Tables tcp(String id, int port, Integer... backends) {
        return route(id, "tcp_raw", "", port, "off", List.of(), false, "round_robin", backends);
    }

    /** @param prefix empty for every path */
    public Tables http(String id, String hostname, String prefix, int port, Integer... backends) {
        List<EdgeTable.Backend> all = Stream.of(backends)
                .map(backend -> new EdgeTable.Backend("inst_" + backend, "::1", backend))
                .toList();
        return add(new EdgeTable.Route(
                id,
                "org_1",
                "env_1",
                "http",
                hostname,
                port,
                "off",
                List.of(),
                false,
                "round_robin",
                null,
                null,
                null,
                prefix.isEmpty() ? null : prefix,
                null,
                all));
    }

    public Tables plainPort(int port) {
        return settings(Json.read(Json.bytes(Map.of("http_port", port)), EdgeTable.Settings.class));
    }

    public Tables route(
            String id,
            String kind,
            String hostname,
            int port,
            String proxy,
            List<String> tlvs,
            boolean allowNoSni,
            String balance,
            Integer... backends) {
        List<EdgeTable.Backend> all = new ArrayList<>();
        for (int i = 0; i < backends.length; i++) {
            all.add(new EdgeTable.Backend(String.format("inst_%s_%02d", id, i), "::1", backends[i]));
        }
        return add(new EdgeTable.Route(
                id,
                "org_1",
                "env_1",
                kind,
                hostname.isEmpty() ? null : hostname,
                port,
                proxy,
                tlvs,
                allowNoSni,
                balance,
                null,
                null,
                all));
    }

    public Tables add(EdgeTable.Route route) {
        routes.add(route);
        return this;
    }

    /** Sets the connection limit and the terminate-on-delete flag of the last added route. */
    public Tables last(@Nullable Integer maxConnections, boolean terminateOnDelete) {
        EdgeTable.Route last = routes.removeLast();
        return add(new EdgeTable.Route(
                last.routeId(),
                last.orgId(),
                last.envId(),
                last.kind(),
                last.hostname(),
                last.listenPort(),
                last.proxyProtocol(),
                last.proxyTlvs(),
                last.allowNoSni(),
                last.balance(),
                maxConnections,
                terminateOnDelete,
                last.backends()));
    }

    public Tables udp(String id, int port, Integer... backends) {
        return route(id, "udp", "", port, "off", List.of(), false, "round_robin", backends);
    }

    /** Serves the last added route on the edge's own IPv4 addresses too. */
    public Tables sharedIpv4() {
        return add(routes.removeLast().withSharedIpv4(true));
    }

    /** Serves the last added route on a dedicated IPv4 address too. */
    public Tables at(String ipv4) {
        EdgeTable.Route last = routes.removeLast();
        return add(new EdgeTable.Route(
                last.routeId(),
                last.orgId(),
                last.envId(),
                last.kind(),
                last.hostname(),
                last.listenPort(),
                last.proxyProtocol(),
                last.proxyTlvs(),
                last.allowNoSni(),
                last.balance(),
                last.maxConnections(),
                last.terminateOnDelete(),
                ipv4,
                null,
                null,
                last.backends()));
    }

    /** Sets the options of the last added route, in the form that a server sends. */
    public Tables options(Map<String, Object> options) {
        ObjectNode last = (ObjectNode) Json.toTree(routes.removeLast());
        return add(Json.convert(last.set("options", Json.toTree(options)), EdgeTable.Route.class));
    }

    /** Sets the region of the edge. */
    public Tables in(String own) {
        region = own;
        return this;
    }

    /** Sets the regions of the last added route's backends, in their order. */
    public Tables regions(String... names) {
        ObjectNode last = (ObjectNode) Json.toTree(routes.removeLast());
        for (int i = 0; i < names.length; i++) {
            ((ObjectNode) last.path("backends").get(i)).put("region", names[i]);
        }
        return add(Json.convert(last, EdgeTable.Route.class));
    }

    /** Sets the cluster settings. */
    public Tables settings(EdgeTable.Settings configured) {
        settings = configured;
        return this;
    }

    /** Marks the table as withdrawn. */
    public Tables withdrawn() {
        withdrawn = true;
        return this;
    }

    /** Marks the table as draining. */
    public Tables draining() {
        draining = true;
        return this;
    }

    public EdgeTable build() {
        return new EdgeTable(CLUSTER, revision, settings, withdrawn, draining, routes, region);
    }
}
