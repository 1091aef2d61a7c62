package dev.vt.edge.supervisor;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.edge.table.HttpRoutes;
import dev.vt.edge.table.Route;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of the HTTP proxy and the configuration that it has confirmed.
 *
 * @param certificates null if it has none
 * @param unusableCertificates hostnames whose newest certificate it could not load
 */
public record HttpStatus(
        State state, HttpRoutes routes, @Nullable EdgeCertificates certificates, List<String> unusableCertificates) {
    /** The state of the proxy process. */
    public enum State {
        /** There is no HTTP route. */
        STOPPED,
        STARTING,
        RUNNING,
        /** The process exited or hung, and its replacement is not running yet. */
        DOWN
    }

    public HttpStatus {
        unusableCertificates = List.copyOf(unusableCertificates);
    }

    static HttpStatus notRunning(State state) {
        return new HttpStatus(state, HttpRoutes.NONE, null, List.of());
    }

    public boolean serves(Route route) {
        Route served = routes.match(route.port(), route.hostname(), route.pathPrefix());
        return served != null && served.id().equals(route.id());
    }
}
