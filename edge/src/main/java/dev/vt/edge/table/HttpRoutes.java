package dev.vt.edge.table;

import dev.vt.api.edge.EdgeTable;
import dev.vt.kernel.Hostname;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The HTTP routes of one table, by HTTPS port, hostname and path prefix. Immutable. */
public final class HttpRoutes {
    public static final HttpRoutes NONE = new HttpRoutes(Map.of());

    private static final Comparator<Route> LONGEST_PREFIX_FIRST = Comparator.comparingInt(
                    (Route route) -> route.pathPrefix().length())
            .reversed();
    private static final int STANDARD_PORT = 443;

    private final Map<Integer, Map<String, List<Route>>> byPort;

    private HttpRoutes(Map<Integer, Map<String, List<Route>>> byPort) {
        this.byPort = byPort;
    }

    /**
     * Returns a copy with routes removed and added, or this object if nothing changes.
     *
     * @throws InvalidTableException if two routes have the same port, hostname and prefix
     */
    HttpRoutes with(Collection<Route> removed, Collection<Route> added) {
        if (removed.isEmpty() && added.isEmpty()) {
            return this;
        }
        Map<Integer, Map<String, List<Route>>> next = new HashMap<>();
        byPort.forEach((port, hosts) -> next.put(port, new HashMap<>(hosts)));
        removed.forEach(route -> replace(next, route, null));
        added.forEach(route -> replace(next, route, route));
        next.values().removeIf(Map::isEmpty);
        return next.isEmpty() ? NONE : new HttpRoutes(next);
    }

    private static void replace(Map<Integer, Map<String, List<Route>>> byPort, Route key, @Nullable Route added) {
        Map<String, List<Route>> hosts = byPort.computeIfAbsent(key.port(), port -> new HashMap<>());
        List<Route> routes = new ArrayList<>(hosts.getOrDefault(key.hostname(), List.of()));
        boolean existed = routes.removeIf(route -> route.pathPrefix().equals(key.pathPrefix()));
        if (added != null) {
            if (existed) {
                throw new InvalidTableException(
                        key.hostname() + key.pathPrefix() + " has two routes on port " + key.port());
            }
            routes.add(added);
            routes.sort(LONGEST_PREFIX_FIRST);
        }
        if (routes.isEmpty()) {
            hosts.remove(key.hostname());
        } else {
            hosts.put(key.hostname(), List.copyOf(routes));
        }
    }

    public boolean isEmpty() {
        return byPort.isEmpty();
    }

    /** The HTTPS ports, and {@link EdgeTable.Route#PLAIN_PORT} if a route has it. */
    public Set<Integer> ports() {
        return Set.copyOf(byPort.keySet());
    }

    public boolean hasPort(int port) {
        return !byPort.isEmpty() && byPort.containsKey(port);
    }

    public boolean serves(int port, String hostname) {
        return !of(port, hostname).isEmpty();
    }

    public boolean servesWithoutWildcard(int port, String hostname) {
        return byPort.getOrDefault(port, Map.of()).containsKey(hostname);
    }

    /** The port to which plain requests for a hostname are redirected: 443 if it is served there, else the lowest; 0 if none. */
    public int httpsPort(String hostname) {
        if (serves(STANDARD_PORT, hostname)) {
            return STANDARD_PORT;
        }
        return byPort.keySet().stream()
                .filter(port -> port != EdgeTable.Route.PLAIN_PORT && serves(port, hostname))
                .min(Comparator.naturalOrder())
                .orElse(0);
    }

    /**
     * The route with the longest prefix that ends on a segment boundary of the path.
     *
     * @param path without query and dot segments
     */
    public @Nullable Route match(int port, String hostname, String path) {
        for (Route route : of(port, hostname)) {
            String prefix = route.pathPrefix();
            if (prefix.isEmpty()
                    || (path.startsWith(prefix)
                            && (path.length() == prefix.length() || path.charAt(prefix.length()) == '/'))) {
                return route;
            }
        }
        return null;
    }

    public Stream<Route> routes() {
        return byPort.values().stream()
                .flatMap(hosts -> hosts.values().stream())
                .flatMap(List::stream);
    }

    /** A hostname with routes of its own does not get those of its wildcard. */
    private List<Route> of(int port, String hostname) {
        Map<String, List<Route>> hosts = byPort.getOrDefault(port, Map.of());
        List<Route> own = hosts.get(hostname);
        return own != null ? own : hosts.getOrDefault(Hostname.wildcardOf(hostname), List.of());
    }
}
