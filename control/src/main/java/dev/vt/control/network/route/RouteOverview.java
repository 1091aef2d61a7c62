package dev.vt.control.network.route;

import dev.vt.control.fleet.edge.Edge;
import dev.vt.control.fleet.edge.Edges;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Owner;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jdbi.v3.core.Handle;

/** Reports the routes that no edge serves. Missing backends and certificates have their own sources. Thread-safe. */
record RouteOverview(StateReader state, Clock clock) {
    /** The time that edges get to apply a route before it counts as a problem. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    List<OverviewSource> sources() {
        return List.of(new OverviewSource.Problems(
                "routes", Access.org("routes:read"), visible -> state.read(handle -> problems(handle, visible))));
    }

    private List<ActiveProblem> problems(Handle handle, Predicate<Owner> visible) {
        List<Edge> edges = Edges.serving(handle);
        Map<String, List<Edges.RouteOnEdge>> reports = Edges.byRoute(handle);
        return handle
                .createQuery("SELECT * FROM routes WHERE deleted_at IS NULL ORDER BY id")
                .map((row, context) -> Route.of(row))
                .list()
                .stream()
                .filter(route -> visible.test(route.row().owner()))
                .flatMap(route -> problem(
                        route,
                        RouteEndpoint.of(
                                route, edges, reports.getOrDefault(route.id(), List.of()), /* backends= */ 0, null))
                        .stream())
                .toList();
    }

    private Optional<ActiveProblem> problem(Route route, RouteEndpoint endpoint) {
        RouteEndpoint.Reason reason = endpoint.reason();
        if (reason == null) {
            return Optional.empty();
        }
        boolean unserved = switch (reason) {
            case PENDING_VERIFICATION, BIND_FAILED, CERTIFICATE_FAILED -> true;
            case EDGE_NOT_APPLIED -> route.row().updatedAt().plus(GRACE).isBefore(clock.instant());
            case NO_READY_BACKEND, CERTIFICATE_PENDING, IPV4_NOT_ENABLED, MAINTENANCE -> false;
        };
        String name = Objects.requireNonNullElse(
                route.definition().hostname(), "port " + route.definition().listenPort());
        return unserved
                ? Optional.of(ActiveProblem.error(
                        "route_not_served",
                        Subject.env(route.row().owner()),
                        "the route for " + name + " is not served",
                        Objects.requireNonNullElse(endpoint.cause(), reason.detail()),
                        "vt routes endpoints describe " + route.id()))
                : Optional.empty();
    }
}
