package dev.vt.control.network.route;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which ports an edge offers, and to whom (R5). Pure. */
final class PortPolicy {
    /** Ports whose use is mostly abuse: telnet, mail, Windows networking. */
    private static final Set<Integer> DENIED = Set.of(23, 25, 135, 136, 137, 138, 139, 445);

    static final int HTTP = 80;
    private static final int HTTPS = 443;

    private PortPolicy() {}

    /**
     * Why the route may not listen there; null if it may.
     *
     * @param operators ports that the operator denies besides
     * @param httpPort where edges accept plain HTTP
     */
    static @Nullable Problem problem(RouteDefinition route, Set<Integer> operators, int httpPort) {
        int port = route.listenPort();
        if (DENIED.contains(port) || operators.contains(port)) {
            return Problem.of(ErrorCode.PORT_DENIED, "port " + port + " is not offered");
        }
        if (port == HTTP || port == httpPort) {
            return Problem.of(
                            ErrorCode.PORT_DENIED,
                            "port " + port + " is reserved for redirects to HTTPS and certificate validation")
                    .withHint("use kind = \"http\" with listen_port 443, which serves both ports");
        }
        if (route.raw() && port == HTTPS) {
            return Problem.of(ErrorCode.PORT_DENIED, "port 443 is shared by all and cannot be a raw port")
                    .withHint("choose another listen_port, or a tls_passthrough route");
        }
        return null;
    }
}
