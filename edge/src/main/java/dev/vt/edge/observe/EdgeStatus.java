package dev.vt.edge.observe;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;

/**
 * The output of {@code vt edge status}.
 *
 * @param server the connected server; empty if there is none
 * @param appliedRevision the revision of the active table
 * @param offeredRevision the newest revision that a server sent
 * @param rejection why the newest table was rejected; empty if it is active
 * @param differences how the rejected table differs, sorted by route: {@code + id}, {@code - id}, {@code ~ id field…}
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
     * The status of one route on this edge.
     *
     * @param out backends that are currently ejected or unreachable
     * @param open open connections; for an HTTP route, requests in flight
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
     * The status of the HTTP proxy process.
     *
     * @param state {@code stopped} (no HTTP route), {@code starting}, {@code running} or {@code down}
     * @param pid 0 if there is no process
     * @param upToDate whether it serves the routes and backends of the applied table
     * @param certificatesRevision the revision of the served certificates and challenges; 0 if there are none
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
