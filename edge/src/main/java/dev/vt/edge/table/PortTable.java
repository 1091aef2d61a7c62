package dev.vt.edge.table;

import java.util.Optional;

/** The routes on one listening port. */
public sealed interface PortTable {
    int port();

    RouteNames byName();

    /**
     * A TLS port that is routed by server name.
     *
     * @param withoutName the route for clients that send no server name
     */
    record Tls(int port, RouteNames byName, Optional<Route> withoutName) implements PortTable {}

    /** The plain port of all HTTP routes. */
    record PlainHttp(int port) implements PortTable {
        @Override
        public RouteNames byName() {
            return RouteNames.NONE;
        }
    }

    /** A port that one route owns. */
    record Tcp(int port, Route route, RouteNames byName) implements PortTable {
        public Tcp(int port, Route route) {
            this(port, route, RouteNames.only(route));
        }
    }

    /** A UDP port, which one route owns. */
    record Udp(int port, Route route, RouteNames byName) implements PortTable {}
}
