package dev.vt.edge.supervisor;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.edge.table.HttpRoutes;
import dev.vt.edge.table.Route;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the HTTP proxy has confirmed that it serves.
 *
 * @param certificates null if it has none
 * @param unusableCertificates hostnames whose newest certificate it could not load
 */
public record HttpStatus(
        State state, HttpRoutes routes, @Nullable EdgeCertificates certificates, List<String> unusableCertificates) {
    /** Of the proxy process. */
    public enum State {
        /** There is no HTTP route. */
        STOPPED,
        STARTING,
        RUNNING,
        /** It exited or hung, and its replacement does not run yet. */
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
