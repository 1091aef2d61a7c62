package dev.vt.control.network.overlay;

import dev.vt.control.network.overlay.NetworkFacts.Relay;
import dev.vt.control.network.overlay.PeerLinks.Pair;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Derives the network warnings for operators: partitions, an oversized mesh and a low IPv4 pool. Pure. */
final class NetworkConditions {
    static final String PARTITION = "overlay_partition";
    static final String LARGE = "mesh_large";
    static final String POOL_LOW = "ipam_low";
    /** Each code has its own metric series. */
    static final List<String> CODES = List.of(PARTITION, LARGE, POOL_LOW);

    private static final int MAX_NODES = 50;
    private static final double MAX_USED_SHARE = 0.8;

    private NetworkConditions() {}

    record Condition(String code, String detail) {}

    /**
     * @param relays the active relays
     * @param nodes the number of nodes in the mesh
     * @param ipv4Used the used share of the pool, 0 to 1
     */
    static List<Condition> of(PeerLinks links, Collection<Relay> relays, int nodes, double ipv4Used) {
        List<Condition> out = new ArrayList<>();
        Set<Pair> relayed = relays.stream()
                .map(relay -> Pair.of(relay.nodeId(), relay.otherNodeId()))
                .collect(Collectors.toSet());
        for (Pair pair : links.cut()) {
            // A pair with a possible relay is about to get one.
            if (!relayed.contains(pair) && links.via(pair, relayed).isEmpty()) {
                out.add(new Condition(
                        PARTITION,
                        pair.one() + " and " + pair.two()
                                + " cannot reach each other, directly or through a third node"));
            }
        }
        if (nodes > MAX_NODES) {
            out.add(new Condition(LARGE, nodes + " nodes are in one mesh, which is designed for at most " + MAX_NODES));
        }
        if (ipv4Used > MAX_USED_SHARE) {
            out.add(new Condition(
                    POOL_LOW, "%.0f %% of the IPv4 pool is allocated or in cooldown".formatted(100 * ipv4Used)));
        }
        return out;
    }
}
