package dev.vt.control.network.route;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.fleet.edge.Edge;
import dev.vt.control.fleet.edge.Edges.RouteOnEdge;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The serving state of a route: where clients can reach it, or why they cannot. Computed on each read.
 *
 * @param addresses the addresses of the edges that serve the route
 * @param reason null if the route is served as configured
 * @param backends the number of ready instances behind the route
 * @param edges the status on each edge, because the overall state is serving as soon as one edge serves
 * @param cause replaces the general explanation of the reason
 */
record RouteEndpoint(
        List<String> addresses,
        State state,
        @Nullable Reason reason,
        int backends,
        List<OnEdge> edges,
        @Nullable String cause) {
    RouteEndpoint(List<String> addresses, State state, @Nullable Reason reason, int backends, List<OnEdge> edges) {
        this(addresses, state, reason, backends, edges, null);
    }

    /**
     * The status of a route on one edge. The reason why an edge is outdated is shown only to operators, because it may
     * name another org's route.
     */
    @Ref("EndpointEdge")
    record OnEdge(
            @Schema.Id String edgeId,
            List<String> addresses,

            @Doc("pending until the edge reports on the route, and while it is disconnected.")
            @OneOf({"bound", "failed", "pending"})
            String status,

            @Doc("Whether the edge rejected its newest routing table and still uses an older one.")
            boolean outdated) {}

    /** An endpoint in the API. */
    @Ref("Endpoint")
    record Response(
            @Schema.Id String id,
            @Schema.Id String routeId,
            @Schema.Id String envId,

            @OneOf({
                RouteDefinition.TLS,
                RouteDefinition.RAW,
                RouteDefinition.HTTP,
                RouteDefinition.HTTP_ALIAS,
                RouteDefinition.UDP
            })
            String kind,

            @Nullable String hostname,
            int listenPort,
            @Nullable String pathPrefix,

            @Doc("Only for kind http: https://host[:port][/prefix].") @Nullable
            String url,

            @Doc("The addresses of the edges that serve the route.")
            List<String> addresses,

            State state,

            @Doc("Null if the route is served as configured.") @JsonInclude(JsonInclude.Include.ALWAYS) @Nullable
            Reason reasonCode,

            @Doc("Explains the reason and where to investigate.") @Nullable
            String detail,

            Route.@Nullable Verification verification,
            @Range(min = 0) int readyBackends,
            @Doc("The status of the route on each edge.") List<OnEdge> edges) {}

    enum State {
        SERVING,
        PENDING,
        FAILED
    }

    /** Why a route is not served as configured. The first reason that applies is shown. */
    enum Reason {
        PENDING_VERIFICATION("the hostname is not verified yet; create the TXT record shown under verification"),
        EDGE_NOT_APPLIED(
                "no edge has applied the route: none is connected, or none is new enough for its kind or options; see vt edges list"),
        BIND_FAILED("no edge could listen on the port: it is in use, or the edge lacks permission; see the edge's log"),
        NO_READY_BACKEND("no instance of the target is ready; see vt instances list"),
        CERTIFICATE_PENDING("the certificate has not been issued yet; see vt certs"),
        CERTIFICATE_FAILED("the hostname has no valid certificate; see vt certs"),
        IPV4_NOT_ENABLED("served over IPv6 only: the environment has no IPv4 address"),
        MAINTENANCE("visitors get the maintenance page; end it with vt routes update ROUTE --no-maintenance");

        private final String detail;

        Reason(String detail) {
            this.detail = detail;
        }

        String detail() {
            return detail;
        }
    }

    RouteEndpoint {
        addresses = List.copyOf(addresses);
        edges = List.copyOf(edges);
    }

    /**
     * @param edges the edges that should serve routes; reports from other edges are ignored
     * @param ipv4 the environment's address; null if it has none
     */
    static RouteEndpoint of(
            Route route, List<Edge> edges, List<RouteOnEdge> reports, int backends, @Nullable String ipv4) {
        if (route.challenge() != null) {
            return new RouteEndpoint(List.of(), State.PENDING, Reason.PENDING_VERIFICATION, backends, List.of());
        }
        Set<String> serving = edges.stream().map(Edge::id).collect(Collectors.toSet());
        Set<String> bound = new TreeSet<>();
        Set<String> failed = new TreeSet<>();
        reports.stream()
                .filter(report -> serving.contains(report.edgeId()))
                .forEach(report -> (report.status().equals("bound") ? bound : failed).add(report.edgeId()));
        List<OnEdge> shown = edges.stream()
                .map(edge -> new OnEdge(
                        edge.id(),
                        edge.addresses().valueStream().map(JsonNode::asText).toList(),
                        bound.contains(edge.id()) ? "bound" : failed.contains(edge.id()) ? "failed" : "pending",
                        edge.rejectedReason() != null))
                .toList();
        List<String> addresses = new ArrayList<>();
        edges.stream()
                .filter(edge -> bound.contains(edge.id()))
                .forEach(edge -> edge.addresses().forEach(address -> addresses.add(address.asText())));
        boolean wanted = !route.definition().ipv4().equals("off");
        if (wanted && ipv4 != null && !bound.isEmpty()) {
            addresses.add(ipv4);
        }
        if (bound.isEmpty()) {
            return failed.isEmpty()
                    ? new RouteEndpoint(addresses, State.PENDING, Reason.EDGE_NOT_APPLIED, backends, shown)
                    : failedOnEdges(
                            reports.stream()
                                    .filter(report -> failed.contains(report.edgeId()))
                                    .map(RouteOnEdge::reasonCode)
                                    .toList(),
                            backends,
                            shown);
        }
        HttpOptions options = route.definition().optionsOrNone();
        if (!options.maintenance().isEmpty()) {
            return new RouteEndpoint(addresses, State.SERVING, Reason.MAINTENANCE, backends, shown);
        }
        if (backends == 0 && options.redirectTo().isEmpty()) {
            String vmId = route.definition().target().vmId();
            String cause = vmId == null ? null : "the VM is not running; see vt vms describe " + vmId;
            return new RouteEndpoint(addresses, State.PENDING, Reason.NO_READY_BACKEND, backends, shown, cause);
        }
        return new RouteEndpoint(
                addresses, State.SERVING, wanted && ipv4 == null ? Reason.IPV4_NOT_ENABLED : null, backends, shown);
    }

    private static RouteEndpoint failedOnEdges(List<@Nullable String> reasons, int backends, List<OnEdge> edges) {
        if (reasons.contains("certificate_unusable")) {
            return new RouteEndpoint(
                    List.of(),
                    State.FAILED,
                    Reason.CERTIFICATE_FAILED,
                    backends,
                    edges,
                    "the edges cannot load the certificate; see vt edge status on an edge");
        }
        String cause =
                reasons.contains("http_proxy_down") ? "the edges' HTTP proxy is not running; see the edge's log" : null;
        return new RouteEndpoint(List.of(), State.FAILED, Reason.BIND_FAILED, backends, edges, cause);
    }

    /**
     * Accounts for the edges' own IPv4 addresses.
     *
     * @param ipv4 the environment's address; null if it has none
     */
    RouteEndpoint withSharedPorts(Route route, List<String> sharedPorts, @Nullable String ipv4) {
        boolean asked = !route.definition().ipv4().equals("off");
        if (state != State.SERVING || (asked ? ipv4 != null : !route.sharedIpv4())) {
            return this;
        }
        if (route.usesSharedIpv4(sharedPorts)) {
            return new RouteEndpoint(addresses, state, null, backends, edges);
        }
        return new RouteEndpoint(
                addresses.stream().filter(address -> address.contains(":")).toList(),
                state,
                Reason.IPV4_NOT_ENABLED,
                backends,
                edges,
                "served over IPv6 only; for IPv4, "
                        + PortPolicy.howToShare(sharedPorts, route.definition().listenPort()));
    }

    /** Applies the rule that an HTTP route is not served until its hostname has a certificate. */
    RouteEndpoint withCertificate(RouteCertificates.@Nullable Unavailable certificate) {
        if (certificate == null || state != State.SERVING) {
            return this;
        }
        return certificate.failed()
                ? new RouteEndpoint(
                        addresses, State.FAILED, Reason.CERTIFICATE_FAILED, backends, edges, certificate.detail())
                : new RouteEndpoint(
                        addresses, State.PENDING, Reason.CERTIFICATE_PENDING, backends, edges, certificate.detail());
    }

    ObjectNode json(Route route) {
        RouteDefinition definition = route.definition();
        String detail = reason == null ? null : Objects.requireNonNullElse(cause, reason.detail());
        return RecordJson.write(new Response(
                route.id(),
                route.id(),
                Objects.requireNonNull(route.row().envId()),
                definition.kind(),
                definition.hostname(),
                definition.listenPort(),
                definition.pathPrefix(),
                definition.url(),
                addresses,
                state,
                reason,
                detail,
                route.verification(),
                backends,
                edges));
    }
}
