package dev.vt.edge.table;

import dev.vt.api.edge.EdgeTable;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Adds the listeners of HTTP routes to those of L4 routes. An L4 route keeps every listener that it has. Pure. */
final class HttpEndpoints {
    private HttpEndpoints() {}

    static Map<Endpoint, PortTable> add(Map<Endpoint, PortTable> l4, HttpRoutes http, int plainPort) {
        if (http.isEmpty()) {
            return l4;
        }
        Map<Endpoint, PortTable> all = new HashMap<>(l4);
        for (int port : http.ports()) {
            if (port != EdgeTable.Route.PLAIN_PORT) {
                add(all, new PortTable.Tls(port, RouteNames.NONE, Optional.empty()));
            }
        }
        add(all, new PortTable.PlainHttp(plainPort));
        return all;
    }

    private static void add(Map<Endpoint, PortTable> all, PortTable port) {
        all.putIfAbsent(Endpoint.shared(port.port()), port);
        all.putIfAbsent(Endpoint.sharedIpv4(port.port()), port);
    }
}
