package dev.vt.control.network.route;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides which edge ports a route may listen on. */
final class PortPolicy {
    /** Ports that are commonly abused: telnet, SMTP and Windows networking. */
    private static final Set<Integer> DENIED = Set.of(23, 25, 135, 136, 137, 138, 139, 445);

    static final int HTTP = 80;
    private static final int HTTPS = 443;

    private PortPolicy() {}

    /**
     * Returns why the route may not use its port, or null if it may.
     *
     * @param operatorDenied additional ports that the operator denies
     * @param httpPort the port on which edges accept plain HTTP
     */
    static @Nullable Problem problem(RouteDefinition route, Set<Integer> operatorDenied, int httpPort) {
        int port = route.listenPort();
        if (DENIED.contains(port) || operatorDenied.contains(port)) {
            return Problem.of(ErrorCode.PORT_DENIED, "port " + port + " is not allowed for routes");
        }
        if (port == HTTP || port == httpPort) {
            return Problem.of(
                            ErrorCode.PORT_DENIED,
                            "port " + port + " is reserved for redirects to HTTPS and certificate validation")
                    .withHint("use kind = \"http\" with listen_port 443, which serves both ports");
        }
        if (route.raw() && port == HTTPS) {
            return Problem.of(ErrorCode.PORT_DENIED, "port 443 is shared by all routes and cannot be a raw port")
                    .withHint("choose another listen_port, or a tls_passthrough route");
        }
        return null;
    }
}
