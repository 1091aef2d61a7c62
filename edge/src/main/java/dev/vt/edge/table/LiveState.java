package dev.vt.edge.table;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Carries route and backend state over from one table to the next, by reference counting. Used by the thread that
 * compiles tables.
 */
final class LiveState {
    private final Map<String, RouteState> routes = new HashMap<>();
    private final Map<InetSocketAddress, BackendState> backends = new HashMap<>();

    /** Regions are few, and their counters must outlast their backends, so they are never removed. */
    private final Map<String, Region> regions = new TreeMap<>();

    Region region(@Nullable String name) {
        return regions.computeIfAbsent(Objects.requireNonNullElse(name, ""), Region::new);
    }

    /**
     * Marks the regions other than the edge's own as remote.
     *
     * @param own null if the edge has no region
     * @return all regions, by name
     */
    List<Region> locate(@Nullable String own) {
        regions.values().forEach(region -> region.setRemote(own != null && !own.equals(region.name())));
        return List.copyOf(regions.values());
    }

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
