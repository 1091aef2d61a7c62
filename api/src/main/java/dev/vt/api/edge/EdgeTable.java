package dev.vt.api.edge;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of all routes and backends of one edge. The edge derives its listeners from the routes.
 *
 * @param clusterId the cluster of the edge's certificate
 * @param revision the id of the last event that this table reflects
 * @param settings the cluster's edge configuration; absent from older servers
 * @param withdrawn if true, the edge must not serve; routes are then absent for that reason, not because they were
 *     deleted
 * @param draining if true, the edge should serve only until its clients have moved elsewhere
 * @param routes sorted by id
 * @param region the edge's own region; absent if it has none
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EdgeTable(
        String clusterId,
        long revision,
        @Nullable Settings settings,
        @Nullable Boolean withdrawn,
        @Nullable Boolean draining,
        List<Route> routes,
        @Nullable String region) {
    public EdgeTable {
        routes = List.copyOf(routes);
    }

    /** Creates a table for an edge without a region. */
    public EdgeTable(
            String clusterId,
            long revision,
            @Nullable Settings settings,
            @Nullable Boolean withdrawn,
            @Nullable Boolean draining,
            List<Route> routes) {
        this(clusterId, revision, settings, withdrawn, draining, routes, null);
    }

    /** Creates a table for a serving edge with default settings. */
    public EdgeTable(String clusterId, long revision, List<Route> routes) {
        this(clusterId, revision, null, null, null, routes);
    }

    /** Returns a copy with another revision. */
    public EdgeTable at(long otherRevision) {
        return new EdgeTable(clusterId, otherRevision, settings, withdrawn, draining, routes, region);
    }

    /**
     * The {@code edge.*} keys of the cluster configuration that edges use, under the same names. An absent key keeps
     * the edge's built-in default, so that edges and servers of different versions are compatible.
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Settings(
            @Nullable Integer sniffTimeoutMs,
            @Nullable Integer maxSniffBytes,
            @Nullable Integer connectTimeoutMs,
            @Nullable Integer connectRetries,
            @Nullable Integer connectWithinMs,
            @Nullable Integer ejectFailures,
            @Nullable Integer ejectForSeconds,
            @Nullable Integer ejectMaxSeconds,
            @Nullable Integer staleAfterSeconds,
            @Nullable Integer tlsIdleSeconds,
            @Nullable Integer halfClosedIdleSeconds,
            @Nullable Integer maxConnections,
            @Nullable Integer maxConnectionsPerRoute,
            @Nullable Integer maxConnectionsPerClient,
            @Nullable Integer newConnectionsPerClient,
            @Nullable Integer drainSeconds,
            @Nullable Integer httpPort,
            @Nullable List<String> trustedProxies) {
        /** Returns a copy without the HTTP settings, for an edge that does not serve HTTP. */
        public Settings withoutHttp() {
            return new Settings(
                    sniffTimeoutMs,
                    maxSniffBytes,
                    connectTimeoutMs,
                    connectRetries,
                    connectWithinMs,
                    ejectFailures,
                    ejectForSeconds,
                    ejectMaxSeconds,
                    staleAfterSeconds,
                    tlsIdleSeconds,
                    halfClosedIdleSeconds,
                    maxConnections,
                    maxConnectionsPerRoute,
                    maxConnectionsPerClient,
                    newConnectionsPerClient,
                    drainSeconds,
                    null,
                    null);
        }
    }

    /**
     * A route and its backends.
     *
     * @param kind {@code tls_passthrough}, {@code tcp_raw}, {@code udp} or {@code http}
     * @param hostname A-label form; absent for {@code tcp_raw} and {@code udp}
     * @param proxyProtocol {@code off} or {@code v2}
     * @param proxyTlvs any of {@code authority, unique_id, route_id, crc32c}
     * @param balance {@code round_robin} or {@code least_connections}
     * @param maxConnections the limit of open connections on this edge, if lower than the cluster's; absent: the
     *     cluster's limit
     * @param terminateOnDelete whether open connections are closed when the route is deleted
     * @param ipv4 the environment's IPv4 address, at which the route is also served
     * @param pathPrefix only for an {@code http} route, such as {@code /api}; absent: every path
     * @param options only for an {@code http} route; absent: none
     * @param backends the ready backends, sorted by instance id
     * @param sharedIpv4 whether an L4 route is also served on the edge's own IPv4 addresses
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Route(
            String routeId,
            String orgId,
            String envId,
            String kind,
            @Nullable String hostname,
            int listenPort,
            String proxyProtocol,
            List<String> proxyTlvs,
            boolean allowNoSni,
            String balance,
            @Nullable Integer maxConnections,
            @Nullable Boolean terminateOnDelete,
            @Nullable String ipv4,
            @Nullable String pathPrefix,
            @Nullable HttpOptions options,
            List<Backend> backends,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean sharedIpv4) {
        /** The {@code kind} of a route that the HTTP proxy serves. */
        public static final String HTTP = "http";

        public static final String UDP = "udp";

        /** The {@code listenPort} of an HTTP route without TLS. It stands for the edge's plain port, whatever its number. */
        public static final int PLAIN_PORT = 80;

        public Route {
            proxyTlvs = List.copyOf(proxyTlvs);
            backends = List.copyOf(backends);
        }

        /** Creates a route without {@code sharedIpv4}. */
        public Route(
                String routeId,
                String orgId,
                String envId,
                String kind,
                @Nullable String hostname,
                int listenPort,
                String proxyProtocol,
                List<String> proxyTlvs,
                boolean allowNoSni,
                String balance,
                @Nullable Integer maxConnections,
                @Nullable Boolean terminateOnDelete,
                @Nullable String ipv4,
                @Nullable String pathPrefix,
                @Nullable HttpOptions options,
                List<Backend> backends) {
            this(
                    routeId,
                    orgId,
                    envId,
                    kind,
                    hostname,
                    listenPort,
                    proxyProtocol,
                    proxyTlvs,
                    allowNoSni,
                    balance,
                    maxConnections,
                    terminateOnDelete,
                    ipv4,
                    pathPrefix,
                    options,
                    backends,
                    false);
        }

        /** Creates a route that is served over IPv6 only. */
        public Route(
                String routeId,
                String orgId,
                String envId,
                String kind,
                @Nullable String hostname,
                int listenPort,
                String proxyProtocol,
                List<String> proxyTlvs,
                boolean allowNoSni,
                String balance,
                @Nullable Integer maxConnections,
                @Nullable Boolean terminateOnDelete,
                List<Backend> backends) {
            this(
                    routeId,
                    orgId,
                    envId,
                    kind,
                    hostname,
                    listenPort,
                    proxyProtocol,
                    proxyTlvs,
                    allowNoSni,
                    balance,
                    maxConnections,
                    terminateOnDelete,
                    null,
                    null,
                    null,
                    backends);
        }

        public Route withSharedIpv4(boolean shared) {
            return new Route(
                    routeId,
                    orgId,
                    envId,
                    kind,
                    hostname,
                    listenPort,
                    proxyProtocol,
                    proxyTlvs,
                    allowNoSni,
                    balance,
                    maxConnections,
                    terminateOnDelete,
                    ipv4,
                    pathPrefix,
                    options,
                    backends,
                    shared);
        }
    }

    /**
     * What the HTTP proxy does besides forwarding. An absent option is off.
     *
     * @param allow the addresses and CIDR blocks of the visitors that are served
     * @param passwordSha256 the hash of the password for basic authentication, in hexadecimal
     * @param redirectTo the origin to which all requests are redirected
     * @param maintenance the text of the page that answers all requests
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record HttpOptions(
            @Nullable Boolean stripPrefix,
            @Nullable Boolean sticky,
            @Nullable Boolean compress,
            @Nullable Boolean http2,
            @Nullable Long maxBodyBytes,
            @Nullable List<String> allow,
            @Nullable String passwordSha256,
            @Nullable String redirectTo,
            @Nullable String maintenance,
            @Nullable Boolean noindex) {}

    /**
     * An instance that receives a route's traffic.
     *
     * @param address the instance's IPv6 address
     * @param sleeps whether it sleeps when idle, so that a connection may have to wake it
     * @param region the region of its node; absent if that has none
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Backend(
            String instanceId,
            String address,
            int port,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean sleeps,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String region) {
        /** An instance without a region. */
        public Backend(String instanceId, String address, int port, boolean sleeps) {
            this(instanceId, address, port, sleeps, null);
        }

        /** An instance that never sleeps. */
        public Backend(String instanceId, String address, int port) {
            this(instanceId, address, port, false);
        }
    }
}
