package dev.vt.edge.table;

import dev.vt.edge.proxy.ProxyTlv;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * One route in a compiled table.
 *
 * @param hostname empty for raw TCP
 * @param pathPrefix the prefix of an HTTP route, without a trailing slash; empty for all paths
 * @param proxyV2 whether backends receive a PROXY header
 * @param tlvs the optional fields of that header
 * @param maxConnections the maximum number of open connections on this edge
 * @param terminateOnDelete whether open connections are reset when the route is deleted
 * @param start the offset of the first backend, so that different edges start at different backends
 * @param backends sorted by instance id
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
        RouteState state) {
    /** The way a client's traffic is routed. */
    public enum Kind {
        TLS_PASSTHROUGH,
        TCP_RAW,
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
    }

    /**
     * Returns the backends to try for a new connection, best first. Ejected and unreachable backends are skipped unless
     * there are no others.
     *
     * @param max the maximum number of backends
     */
    public List<Backend> candidates(long now, int max) {
        int size = backends.size();
        if (size == 0) {
            return List.of();
        }
        int first = (int) ((start + state.takeTurn()) % size);
        if (size == 1) {
            return backends;
        }
        if (balance == Balance.LEAST_CONNECTIONS) {
            List<Backend> ordered = usable(first, now, size);
            ordered.sort(Comparator.comparingInt(backend -> backend.state().open()));
            return ordered.subList(0, Math.min(max, ordered.size()));
        }
        return usable(first, now, max);
    }

    private List<Backend> usable(int first, long now, int max) {
        List<Backend> usable = new ArrayList<>(Math.min(max, backends.size()));
        for (int i = 0; i < backends.size() && usable.size() < max; i++) {
            Backend backend = backends.get((first + i) % backends.size());
            if (!backend.state().isOut(now)) {
                usable.add(backend);
            }
        }
        if (usable.isEmpty()) {
            usable.add(backends.get(first));
        }
        return usable;
    }

    /** How many backends are ejected or unreachable. */
    public int backendsOut(long now) {
        return (int)
                backends.stream().filter(backend -> backend.state().isOut(now)).count();
    }

    /**
     * Records a failed connect. Too many within ten seconds eject the backend, but at most half of the route's backends
     * are ejected.
     */
    public void connectFailed(Backend backend, long now, Ejection policy) {
        state.connectFailed();
        if (!backend.state().failed(now, policy)) {
            return;
        }
        long ejected =
                backends.stream().filter(each -> each.state().isEjected(now)).count();
        if ((ejected + 1) * 2 <= backends.size()) {
            backend.state().eject(now, policy);
        }
    }
}
