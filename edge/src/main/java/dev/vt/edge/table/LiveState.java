package dev.vt.edge.table;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * Carries route and backend state over from one table to the next, by reference counting. Used by the thread that
 * compiles tables.
 */
final class LiveState {
    private final Map<String, RouteState> routes = new HashMap<>();
    private final Map<InetSocketAddress, BackendState> backends = new HashMap<>();

    RouteState route(String id) {
        return routes.computeIfAbsent(id, key -> new RouteState());
    }

    BackendState backend(InetSocketAddress address) {
        return backends.computeIfAbsent(address, key -> new BackendState());
    }

    int size() {
        return routes.size() + backends.size();
    }

    /** Adds a reference to the state of a route and its backends. */
    void name(Route route) {
        route.state().name(1);
        route.backends().forEach(backend -> backend.state().name(1));
    }

    /**
     * Releases a route's references and removes unreferenced state. Open connections keep using the state that they
     * hold.
     */
    void drop(Route route) {
        if (!route.state().name(-1)) {
            routes.remove(route.id());
        }
        for (Backend backend : route.backends()) {
            if (!backend.state().name(-1)) {
                backends.remove(backend.address());
            }
        }
    }

    /** Removes the state that was created for a rejected table. */
    void forgetUnnamed() {
        routes.values().removeIf(state -> !state.name(0));
        backends.values().removeIf(state -> !state.name(0));
    }
}
