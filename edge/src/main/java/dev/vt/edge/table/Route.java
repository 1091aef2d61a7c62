package dev.vt.edge.table;

import dev.vt.edge.proxy.ProxyTlv;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * One route in a compiled table.
 *
 * @param hostname empty for raw TCP and UDP
 * @param pathPrefix the prefix of an HTTP route, without a trailing slash; empty for all paths
 * @param proxyV2 whether backends receive a PROXY header
 * @param tlvs the optional fields of that header
 * @param maxConnections the maximum number of open connections on this edge
 * @param terminateOnDelete whether open connections are reset when the route is deleted
 * @param start the offset of the first backend, so that different edges start at different backends
 * @param backends sorted by instance id
 * @param regions the same backends, by region
 */
public record Route(
        String id,
        String orgId,
        String envId,
        Kind kind,
        String hostname,
        String pathPrefix,
        HttpOptions options,
        int port,
        boolean proxyV2,
        Set<ProxyTlv> tlvs,
        boolean allowNoSni,
        Balance balance,
        int maxConnections,
        boolean terminateOnDelete,
        int start,
        List<Backend> backends,
        List<RegionalBackends> regions,
        RouteState state) {
    /** The way a client's traffic is routed. */
    public enum Kind {
        TLS_PASSTHROUGH,
        TCP_RAW,
        UDP,
        HTTP
    }

    /** The load-balancing algorithm. */
    public enum Balance {
        ROUND_ROBIN,
        LEAST_CONNECTIONS
    }

    public Route {
        tlvs = Set.copyOf(tlvs);
        backends = List.copyOf(backends);
        regions = List.copyOf(regions);
    }

    /**
     * Returns the backends to try for a new connection, best first: those of the edge's region, then those of the nearest
     * other ones. Ejected and unreachable backends are skipped unless there are no others.
     *
     * @param max the maximum number of backends
     */
    public List<Backend> candidates(long now, int max) {
        if (backends.size() <= 1) {
            return backends;
        }
        long turn = start + state.takeTurn();
        List<Backend> usable = new ArrayList<>(Math.min(max, backends.size()));
        List<List<Backend>> tiers = tiers();
        for (int i = 0; i < tiers.size() && usable.size() < max; i++) {
            addUsable(tiers.get(i), turn, now, max, usable);
        }
        if (usable.isEmpty()) {
            List<Backend> nearest = tiers.getFirst();
            usable.add(nearest.get((int) (turn % nearest.size())));
        }
        return usable;
    }

    /** Returns the backends in groups of equal preference, best first. */
    public List<List<Backend>> tiers() {
        if (!spansRegions()) {
            return List.of(backends);
        }
        return RegionalBackends.nearestFirst(regions).stream()
                .map(RegionalBackends::backends)
                .toList();
    }

    /** Of two regions, at least one is remote, unless the edge has no region. */
    private boolean spansRegions() {
        return regions.size() > 1
                && (regions.get(0).region().isRemote()
                        || regions.get(1).region().isRemote());
    }

    private void addUsable(List<Backend> tier, long turn, long now, int max, List<Backend> usable) {
        boolean leastConnections = balance == Balance.LEAST_CONNECTIONS;
        int from = usable.size();
        for (int i = 0; i < tier.size() && (leastConnections || usable.size() < max); i++) {
            Backend backend = tier.get((int) ((turn + i) % tier.size()));
            if (!backend.state().isOut(now)) {
                usable.add(backend);
            }
        }
        if (leastConnections) {
            usable.subList(from, usable.size())
                    .sort(Comparator.comparingInt(backend -> backend.state().open()));
            usable.subList(Math.min(max, usable.size()), usable.size()).clear();
        }
    }

    /** How many backends are ejected or unreachable. */
    public int backendsOut(long now) {
        return (int)
                backends.stream().filter(backend -> backend.state().isOut(now)).count();
    }

    /**
     * Records a failed connect. Too many within ten seconds eject the backend, but at most half of the route's backends
     * are ejected, unless another region can take over.
     */
    public void connectFailed(Backend backend, long now, Ejection policy) {
        state.connectFailed();
        if (!backend.state().failed(now, policy)) {
            return;
        }
        long ejected =
                backends.stream().filter(each -> each.state().isEjected(now)).count();
        if ((ejected + 1) * 2 <= backends.size() || hasUsableOutside(backend.region(), now)) {
            backend.state().eject(now, policy);
        }
    }

    private boolean hasUsableOutside(Region region, long now) {
        return spansRegions()
                && backends.stream()
                        .anyMatch(other -> !other.region().equals(region)
                                && !other.region().isSilent()
                                && !other.state().isOut(now));
    }
}
