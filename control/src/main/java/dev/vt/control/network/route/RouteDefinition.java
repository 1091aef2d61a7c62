package dev.vt.control.network.route;

import dev.vt.api.edge.EdgeTable;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.ShortName;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.kernel.Hostname;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a route.
 *
 * @param kind {@code tls_passthrough}, {@code tcp_raw}, {@code udp} or {@code http}
 * @param hostname normalized; null only for {@code tcp_raw} and {@code udp}
 * @param listenPort the port on the edge
 * @param target where connections are forwarded
 * @param proxyProtocol {@code off} or {@code v2}
 * @param proxyTlvs the TLVs to send in the PROXY protocol header
 * @param ipv4 {@code off}, {@code also} or {@code required}
 * @param balance {@code round_robin} or {@code least_connections}
 * @param maxConnections the limit of open connections on each edge; 0 selects the cluster's limit, which no route can
 *     exceed
 * @param terminateOnDelete whether deleting the route closes its open connections
 * @param managedBy {@code manifest} or {@code api}
 * @param pathPrefix only for an {@code http} route, without a trailing slash; null matches every path
 * @param options only for an {@code http} route; null if all are off
 */
public record RouteDefinition(
        @OneOf({TLS, RAW, HTTP, UDP}) String kind,
        @Text(min = 3, max = 253) @Nullable String hostname,
        @Range(min = 1, max = 65_535) int listenPort,
        @Ref("process_or_vm") Target target,
        @OneOf({"off", "v2"}) String proxyProtocol,
        boolean backendExpectsProxyProtocol,
        @Ref("tlvs") @Size(max = 4) List<@OneOf({"authority", "unique_id", "route_id", "crc32c"}) String> proxyTlvs,
        @OneOf({"off", "also", "required"}) String ipv4,
        boolean allowNoSni,
        @OneOf({"round_robin", "least_connections"}) String balance,
        @OmitEmpty @Range(min = 0, max = MAX_CONNECTIONS) int maxConnections,
        @OmitEmpty boolean terminateOnDelete,
        @OneOf({MANIFEST, API}) String managedBy,
        @Text(min = 2, max = 256) @Nullable String pathPrefix,
        @Nullable HttpOptions options) {
    public static final String TLS = "tls_passthrough";
    public static final String RAW = "tcp_raw";
    public static final String UDP = EdgeTable.Route.UDP;
    public static final String HTTP = EdgeTable.Route.HTTP;
    public static final String MANIFEST = "manifest";
    public static final String API = "api";
    public static final List<String> DEFAULT_TLVS = List.of("authority", "unique_id");

    /** A name for {@link #HTTP} that requests may use. The API reserved it before HTTP routes existed. */
    static final String HTTP_ALIAS = "http_terminate";

    static final int MAX_CONNECTIONS = 10_000_000;

    public RouteDefinition {
        proxyTlvs = List.copyOf(proxyTlvs);
        options = HttpOptions.NONE.equals(options) ? null : options;
    }

    /** A route without a path prefix and options. */
    public RouteDefinition(
            String kind,
            @Nullable String hostname,
            int listenPort,
            Target target,
            String proxyProtocol,
            boolean backendExpectsProxyProtocol,
            List<String> proxyTlvs,
            String ipv4,
            boolean allowNoSni,
            String balance,
            int maxConnections,
            boolean terminateOnDelete,
            String managedBy) {
        this(
                kind,
                hostname,
                listenPort,
                target,
                proxyProtocol,
                backendExpectsProxyProtocol,
                proxyTlvs,
                ipv4,
                allowNoSni,
                balance,
                maxConnections,
                terminateOnDelete,
                managedBy,
                null,
                null);
    }

    public HttpOptions optionsOrNone() {
        return Objects.requireNonNullElse(options, HttpOptions.NONE);
    }

    RouteDefinition with(HttpOptions others) {
        return new RouteDefinition(
                kind,
                hostname,
                listenPort,
                target,
                proxyProtocol,
                backendExpectsProxyProtocol,
                proxyTlvs,
                ipv4,
                allowNoSni,
                balance,
                maxConnections,
                terminateOnDelete,
                managedBy,
                pathPrefix,
                others);
    }

    /** A port of a process type of the route's environment, or of a standalone VM. */
    public record Target(
            @ShortName String processType,
            @Range(min = 1, max = 65_535) int port,

            @Doc("The standalone VM that receives the traffic; process_type is then vm.") @Schema.Id("vm") @Nullable
            String vmId) {
        /** The process type of every VM target. Released clients require that a target has one. */
        private static final String VM = "vm";

        public Target(String processType, int port) {
            this(processType, port, null);
        }

        static Target ofVm(String vmId, int port) {
            return new Target(VM, port, vmId);
        }

        @Override
        public String toString() {
            return Objects.requireNonNullElse(vmId, processType) + ":" + port;
        }
    }

    /** Whether the route has a TCP or UDP port to itself. */
    public boolean raw() {
        return kind.equals(RAW) || udp();
    }

    public boolean udp() {
        return kind.equals(UDP);
    }

    /** Whether it is an HTTP route without TLS, and so without a certificate. */
    boolean plain() {
        return http() && listenPort == EdgeTable.Route.PLAIN_PORT;
    }

    /** Whether the edge forwards HTTP requests. */
    public boolean http() {
        return kind.equals(HTTP);
    }

    boolean wildcard() {
        return hostname != null && Hostname.isWildcard(hostname);
    }

    /** Returns {@code https://host[:port][/prefix]} for an HTTP route, and null for other kinds. */
    public @Nullable String url() {
        return http() ? origin() + path() : null;
    }

    String origin() {
        if (plain()) {
            return "http://" + hostname;
        }
        return "https://" + hostname + (listenPort == 443 ? "" : ":" + listenPort);
    }

    /**
     * Returns the address that identifies the route on an edge: {@code shop.example.com:443},
     * {@code shop.example.com:443/api}, or {@code *:9000} and {@code *:53/udp} for a raw port.
     */
    public String name() {
        return (raw() || hostname == null ? "*" : hostname) + ":" + listenPort + (udp() ? "/udp" : path());
    }

    private String path() {
        return pathPrefix == null ? "" : pathPrefix;
    }
}
