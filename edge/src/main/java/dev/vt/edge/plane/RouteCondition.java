package dev.vt.edge.plane;

import dev.vt.api.edge.EdgeTable;
import dev.vt.edge.relay.Relay;
import dev.vt.edge.supervisor.HttpStatus;
import dev.vt.edge.table.Route;
import java.util.Set;
import java.util.stream.Collectors;

/** The serving state of a route on this edge, with the reason for a failure. */
public enum RouteCondition {
    BOUND("bound", ""),
    /** The ports are not open yet, or the HTTP proxy has not confirmed the route. Servers get no report until then. */
    STARTING("starting", ""),
    BIND_FAILED("failed", "bind_failed"),
    HTTP_PROXY_DOWN("failed", "http_proxy_down"),
    CERTIFICATE_UNUSABLE("failed", "certificate_unusable");

    private final String status;
    private final String reasonCode;

    RouteCondition(String status, String reasonCode) {
        this.status = status;
        this.reasonCode = reasonCode;
    }

    /** The state of listeners and of the HTTP proxy at one moment. */
    public record Facts(boolean held, Set<String> unboundRoutes, Set<Integer> failedHttpPorts, HttpStatus http) {
        public static Facts of(Relay relay, HttpStatus http) {
            Set<Integer> failedHttpPorts = relay.table().http().ports().stream()
                    .filter(port -> relay.isHttpPortFailed(
                            port == EdgeTable.Route.PLAIN_PORT ? relay.table().plainPort() : port))
                    .collect(Collectors.toUnmodifiableSet());
            return new Facts(relay.isHeld(), relay.unboundRoutes(), failedHttpPorts, http);
        }
    }

    public static RouteCondition of(Route route, Facts facts) {
        if (facts.held()) {
            return STARTING;
        }
        if (route.kind() != Route.Kind.HTTP) {
            return facts.unboundRoutes().contains(route.id()) ? BIND_FAILED : BOUND;
        }
        if (facts.failedHttpPorts().contains(route.port())) {
            return BIND_FAILED;
        }
        if (facts.http().state() == HttpStatus.State.DOWN) {
            return HTTP_PROXY_DOWN;
        }
        if (!facts.http().serves(route)) {
            return STARTING;
        }
        return facts.http().unusableCertificates().contains(route.hostname()) ? CERTIFICATE_UNUSABLE : BOUND;
    }

    public String status() {
        return status;
    }

    /** Empty unless the route has failed. */
    String reasonCode() {
        return reasonCode;
    }
}
