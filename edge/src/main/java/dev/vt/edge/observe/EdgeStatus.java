package dev.vt.edge.observe;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;

/**
 * What {@code vt edge status} shows (C7).
 *
 * @param server the one that is followed, empty if none is
 * @param appliedRevision in force
 * @param offeredRevision newest that a server sent
 * @param rejection why the newest table is not in force, empty if it is
 * @param differences of the refused table, sorted by route: {@code + id}, {@code - id}, {@code ~ id field…}
 * @param routes sorted by id
 */
@JsonNaming(SnakeCaseStrategy.class)
public record EdgeStatus(
        String edgeId,
        String version,
        String server,
        boolean draining,
        long appliedRevision,
        long offeredRevision,
        String rejection,
        List<String> differences,
        int openConnections,
        List<Integer> ports,
        List<Integer> failedPorts,
        List<RouteStatus> routes,
        HttpProxy httpProxy) {
    public EdgeStatus {
        ports = List.copyOf(ports);
        failedPorts = List.copyOf(failedPorts);
        differences = List.copyOf(differences);
        routes = List.copyOf(routes);
    }

    /**
     * @param out backends that are left out for now: ejected, or not reached by probes
     * @param open connections; of an HTTP route, requests in flight
     * @param state {@code bound}, {@code starting}, {@code failed}, or {@code no_ready_backend}
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record RouteStatus(
            String routeId,
            String kind,
            String hostname,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String pathPrefix,
            int listenPort,
            int backends,
            int out,
            int open,
            String state) {}

    /**
     * @param state {@code stopped} (no HTTP route), {@code starting}, {@code running} or {@code down}
     * @param pid 0 if there is no process
     * @param upToDate whether it serves the routes and backends of the applied table
     * @param certificatesRevision of the certificates and challenges that are served; 0 if there are none
     * @param unusableCertificates hostnames whose newest certificate could not be loaded
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record HttpProxy(
            String state, long pid, boolean upToDate, long certificatesRevision, List<String> unusableCertificates) {
        public HttpProxy {
            unusableCertificates = List.copyOf(unusableCertificates);
        }
    }
}
