package dev.vt.edge.handoff;

import java.util.List;
import java.util.Map;

/**
 * The proxy's response to a {@link ProxyUpdate}. It confirms that the update is active and that every loop responds.
 *
 * @param connections open client connections
 * @param unusableCertificates hostnames whose newest certificate could not be loaded
 * @param routes the load by route id; idle routes are omitted
 * @param requestsPerSecond by instance id; instances without traffic are omitted
 * @param requestsInFlight a recent average, in the same form
 * @param metrics in the Prometheus text format
 */
public record ProxyReport(
        int connections,
        List<String> unusableCertificates,
        Map<String, RouteLoad> routes,
        Map<String, Double> requestsPerSecond,
        Map<String, Double> requestsInFlight,
        String metrics) {
    public static final ProxyReport EMPTY = new ProxyReport(0, List.of(), Map.of(), Map.of(), Map.of(), "");

    public ProxyReport {
        unusableCertificates = List.copyOf(unusableCertificates);
        routes = Map.copyOf(routes);
        requestsPerSecond = Map.copyOf(requestsPerSecond);
        requestsInFlight = Map.copyOf(requestsInFlight);
    }

    /**
     * The current load of one route.
     *
     * @param open requests in flight
     * @param out backends that are ejected or unreachable
     */
    public record RouteLoad(int open, int out) {
        public static final RouteLoad IDLE = new RouteLoad(0, 0);
    }
}
