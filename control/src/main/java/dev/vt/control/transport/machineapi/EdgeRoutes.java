package dev.vt.control.transport.machineapi;

import dev.vt.api.edge.EdgeTable;
import dev.vt.api.proto.EdgeHello;
import dev.vt.kernel.Hostname;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Selects the routes that an edge of an older version can serve. Pure. */
final class EdgeRoutes {
    private EdgeRoutes() {}

    static List<EdgeTable.Route> understoodBy(EdgeHello edge, List<EdgeTable.Route> routes) {
        if (!edge.getServesHttp()) {
            // It would reject the whole table.
            return routes.stream()
                    .filter(route -> !route.kind().equals(EdgeTable.Route.HTTP))
                    .toList();
        }
        if (!edge.getTakesHttpOptions()) {
            // It would ignore a password or an allow list. Another route of the hostname would then get the protected
            // paths.
            Set<String> withOptions = routes.stream()
                    .filter(route -> route.options() != null)
                    .map(EdgeTable.Route::hostname)
                    .collect(Collectors.toSet());
            return routes.stream()
                    .filter(route -> !withOptions.contains(route.hostname()))
                    .filter(route -> route.hostname() == null || !Hostname.isWildcard(route.hostname()))
                    .toList();
        }
        return routes;
    }
}
