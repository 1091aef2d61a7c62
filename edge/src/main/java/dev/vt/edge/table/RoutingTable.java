package dev.vt.edge.table;

import dev.vt.api.edge.EdgeTable.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One revision of the routing table, compiled for look-ups. Immutable.
 *
 * @param revision the id of the last event that it reflects; 0 for the empty table
 * @param settings the cluster's settings; null if the server sent none
 * @param trustedProxies the peers whose forwarding headers are believed
 * @param withdrawn whether routes are absent because this edge is out of service, rather than because they were deleted
 * @param draining whether the edge should drain
 * @param terminatesOnDelete whether any route resets its connections when it is deleted
 * @param ports the routes of each endpoint; a route on a dedicated address is also served on the shared one
 * @param http the HTTP routes, which are in no port table and are served on every endpoint of their port
 * @param region the edge's own region; empty if it has none
 * @param regions those that have or have had backends
 */
public record RoutingTable(
        String clusterId,
        long revision,
        @Nullable Settings settings,
        AddressList trustedProxies,
        boolean withdrawn,
        boolean draining,
        boolean terminatesOnDelete,
        Map<Endpoint, PortTable> ports,
        HttpRoutes http,
        String region,
        List<Region> regions) {
    public static final RoutingTable EMPTY = new RoutingTable(
            "", 0, null, AddressList.EMPTY, false, false, false, Map.of(), HttpRoutes.NONE, "", List.of());

    private static final int STANDARD_PLAIN_PORT = 80;

    public RoutingTable {
        ports = Map.copyOf(ports);
        regions = List.copyOf(regions);
    }

    public @Nullable PortTable at(Endpoint endpoint) {
        return ports.get(endpoint);
    }

    /** Returns the TCP endpoints to listen on, sorted. */
    public SortedSet<Endpoint> endpoints() {
        return ports.keySet().stream()
                .filter(endpoint -> !endpoint.udp())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The port that answers ACME challenges and redirects to HTTPS. */
    public int plainPort() {
        return plainPort(settings);
    }

    static int plainPort(@Nullable Settings settings) {
        Integer port = settings == null ? null : settings.httpPort();
        return port == null ? STANDARD_PLAIN_PORT : port;
    }

    /**
     * Marks as deleted the routes that terminate their connections and are absent from the next table.
     *
     * @return whether there were any
     */
    public boolean endDeletedRoutes(RoutingTable next) {
        if (next.withdrawn() || !terminatesOnDelete) {
            return false;
        }
        Map<String, Route> ending = new HashMap<>();
        routes().filter(Route::terminateOnDelete).forEach(route -> ending.put(route.id(), route));
        next.routes().forEach(route -> ending.remove(route.id()));
        ending.values().forEach(route -> route.state().end());
        return !ending.isEmpty();
    }

    /** This table without its HTTP routes, whose backends the HTTP proxy probes itself. */
    public RoutingTable withoutHttp() {
        return new RoutingTable(
                clusterId,
                revision,
                settings,
                trustedProxies,
                withdrawn,
                draining,
                terminatesOnDelete,
                ports,
                HttpRoutes.NONE,
                region,
                regions);
    }

    /** Returns the number of connections or requests that this process has sent to each named region. */
    public Map<String, Long> openedByRegion() {
        Map<String, Long> opened = new TreeMap<>();
        regions.stream().filter(each -> !each.name().isEmpty()).forEach(each -> opened.put(each.name(), each.opened()));
        return opened;
    }

    public Stream<Route> routes() {
        return http.isEmpty() ? l4Routes() : Stream.concat(l4Routes(), http.routes());
    }

    /** Returns the routes whose backends can be probed by connecting. */
    public Stream<Route> tcpRoutes() {
        return routes().filter(route -> route.kind() != Route.Kind.UDP);
    }

    public Stream<Route> l4Routes() {
        return ports.entrySet().stream()
                .filter(each -> each.getKey().isShared())
                .flatMap(each -> each.getValue().byName().routes());
    }
}
