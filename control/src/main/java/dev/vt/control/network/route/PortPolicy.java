package dev.vt.control.network.route;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.config.section.EdgeSection;
import dev.vt.control.cluster.config.section.PortRange;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which edge ports a route may listen on.
 *
 * @param operatorDenied additional ports that the operator denies
 * @param httpPort the port on which edges accept plain HTTP
 * @param sharedPorts the ranges that UDP routes may use
 */
record PortPolicy(List<Integer> operatorDenied, int httpPort, List<String> sharedPorts, int wireguardPort) {
    /** Ports that are commonly abused: telnet, SMTP and Windows networking. */
    private static final Set<Integer> DENIED = Set.of(23, 25, 135, 136, 137, 138, 139, 445);

    /** Gossip, the mesh's echo, VM networks and lease witnesses. A route could take one while its owner restarts. */
    private static final Set<Integer> CLUSTER_UDP = Set.of(7403, 7404, 7412, 7413, 7414);

    private static final int HTTP = 80;
    private static final int HTTPS = 443;

    /** Only the rules that need no configuration. */
    static final PortPolicy BUILT_IN = new PortPolicy(List.of(), HTTP, List.of(), 0);

    static PortPolicy of(ClusterConfig config) {
        EdgeSection edge = config.edge();
        return new PortPolicy(
                edge.deniedPorts(),
                edge.httpPort(),
                edge.sharedPorts(),
                config.network().wireguardPort());
    }

    /** Returns why the route may not use its port, or null if it may. */
    @Nullable
    Problem problem(RouteDefinition route) {
        int port = route.listenPort();
        if (DENIED.contains(port) || operatorDenied.contains(port)) {
            return Problem.of(ErrorCode.PORT_DENIED, "port " + port + " is not allowed for routes");
        }
        if (!route.plain() && (port == HTTP || port == httpPort)) {
            return Problem.of(
                            ErrorCode.PORT_DENIED,
                            "port " + port + " is reserved for redirects to HTTPS and certificate validation")
                    .withHint("use kind = \"http\" with listen_port 443, which serves both ports");
        }
        if (route.raw() && port == HTTPS) {
            return Problem.of(ErrorCode.PORT_DENIED, "port 443 is shared by all routes and cannot be a raw port")
                    .withHint("choose another listen_port, or a tls_passthrough route");
        }
        return route.udp() ? udpProblem(port) : null;
    }

    private @Nullable Problem udpProblem(int port) {
        if (CLUSTER_UDP.contains(port) || port == wireguardPort) {
            return Problem.of(ErrorCode.PORT_DENIED, "the cluster itself uses UDP port " + port)
                    .withHint("choose another listen_port");
        }
        return PortRange.anyContains(sharedPorts, port)
                ? null
                : Problem.of(ErrorCode.PORT_DENIED, "UDP port " + port + " is not in edge.shared_ports")
                        .withHint("choose another listen_port, or " + howToShare(sharedPorts, port));
    }

    static String howToShare(List<String> sharedPorts, int port) {
        String ports = Stream.concat(Stream.of(Integer.toString(port)), sharedPorts.stream())
                .collect(Collectors.joining("\",\"", "[\"", "\"]"));
        return "ask an operator to run: vt config set 'edge.shared_ports=" + ports + "'";
    }
}
