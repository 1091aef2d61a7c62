package dev.vt.edge.handoff;

import java.util.List;
import java.util.Map;

/**
 * The answer to a {@link ProxyUpdate}: the update is active and every loop of the proxy responds.
 *
 * @param connections open client connections
 * @param unusableCertificates hostnames whose newest certificate could not be loaded
 * @param routes by id; idle routes are left out
 * @param metrics in the text format of Prometheus
 */
public record ProxyReport(
        int connections, List<String> unusableCertificates, Map<String, RouteLoad> routes, String metrics) {
    public static final ProxyReport EMPTY = new ProxyReport(0, List.of(), Map.of(), "");

    public ProxyReport {
        unusableCertificates = List.copyOf(unusableCertificates);
        routes = Map.copyOf(routes);
    }

    /**
     * @param open requests in flight
     * @param out backends that are ejected or unreachable
     */
    public record RouteLoad(int open, int out) {
        public static final RouteLoad IDLE = new RouteLoad(0, 0);
    }
}
