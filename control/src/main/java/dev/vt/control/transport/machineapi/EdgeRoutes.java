package dev.vt.control.transport.machineapi;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.api.edge.EdgeTable;
import dev.vt.api.proto.EdgeHello;
import dev.vt.kernel.Hostname;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Selects the routes and certificates that an edge of an older version can serve. Pure. */
final class EdgeRoutes {
    private EdgeRoutes() {}

    static List<EdgeTable.Route> understoodBy(EdgeHello edge, List<EdgeTable.Route> all) {
        List<EdgeTable.Route> routes = edge.getServesSharedPorts() ? all : withoutSharedPorts(all);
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

    /** An older edge would reject a table with a UDP route, and would expect TLS on the port of a plain HTTP route. */
    private static List<EdgeTable.Route> withoutSharedPorts(List<EdgeTable.Route> routes) {
        return routes.stream()
                .filter(route -> !route.kind().equals(EdgeTable.Route.UDP))
                .filter(route ->
                        !route.kind().equals(EdgeTable.Route.HTTP) || route.listenPort() != EdgeTable.Route.PLAIN_PORT)
                .map(route -> route.withSharedIpv4(false))
                .toList();
    }

    /** Returns the hostnames that need an entry of their own, because the edge does not look up wildcard certificates. */
    static Set<String> needingExactCertificates(EdgeHello edge, List<EdgeTable.Route> routes) {
        return edge.getTakesHttpOptions()
                ? Set.of()
                : routes.stream()
                        .filter(route -> route.kind().equals(EdgeTable.Route.HTTP))
                        .map(EdgeTable.Route::hostname)
                        .collect(Collectors.toSet());
    }

    /** @param exact from {@link #needingExactCertificates} */
    static EdgeCertificates understoodBy(EdgeHello edge, EdgeCertificates all, Set<String> exact) {
        if (edge.getTakesHttpOptions()) {
            return all;
        }
        Map<String, EdgeCertificates.Certificate> byName = new TreeMap<>();
        all.certificates().forEach(certificate -> byName.put(certificate.hostname(), certificate));
        for (String hostname : exact) {
            EdgeCertificates.Certificate wildcard = byName.get(Hostname.wildcardOf(hostname));
            if (wildcard != null) {
                byName.putIfAbsent(
                        hostname, new EdgeCertificates.Certificate(hostname, wildcard.chainPem(), wildcard.keyPem()));
            }
        }
        return new EdgeCertificates(all.revision(), List.copyOf(byName.values()), all.challenges());
    }
}
