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
    void retain(Route route) {
        route.state().addReferences(1);
        route.backends().forEach(backend -> backend.state().addReferences(1));
    }

    /**
     * Releases a route's references and removes unreferenced state. Open connections keep using the state that they
     * hold.
     */
    void release(Route route) {
        if (!route.state().addReferences(-1)) {
            routes.remove(route.id());
        }
        for (Backend backend : route.backends()) {
            if (!backend.state().addReferences(-1)) {
                backends.remove(backend.address());
            }
        }
    }

    /** Removes the state that was created for a rejected table. */
    void removeUnreferenced() {
        routes.values().removeIf(state -> !state.addReferences(0));
        backends.values().removeIf(state -> !state.addReferences(0));
    }
}
