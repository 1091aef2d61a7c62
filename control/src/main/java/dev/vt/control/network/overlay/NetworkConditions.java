package dev.vt.control.network.overlay;

import dev.vt.control.network.overlay.NetworkFacts.Relay;
import dev.vt.control.network.overlay.Sights.Pair;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What an operator should look at (network.md O11, O15, A9). Pure. */
final class NetworkConditions {
    static final String PARTITION = "overlay_partition";
    static final String LARGE = "mesh_large";
    static final String POOL_LOW = "ipam_low";
    /** In metrics there is a series for each. */
    static final List<String> CODES = List.of(PARTITION, LARGE, POOL_LOW);

    private static final int MAX_NODES = 50;
    private static final double MAX_USED_SHARE = 0.8;

    private NetworkConditions() {}

    record Condition(String code, String detail) {}

    /**
     * @param relays in force
     * @param nodes in the mesh
     * @param ipv4Used of the pool, 0 to 1
     */
    static List<Condition> of(Sights sights, Collection<Relay> relays, int nodes, double ipv4Used) {
        List<Condition> out = new ArrayList<>();
        Set<Pair> relayed = relays.stream()
                .map(relay -> Pair.of(relay.nodeId(), relay.otherNodeId()))
                .collect(Collectors.toSet());
        for (Pair pair : sights.cut()) {
            // One that has a way around is about to get it.
            if (!relayed.contains(pair) && sights.via(pair, relayed).isEmpty()) {
                out.add(new Condition(
                        PARTITION,
                        pair.one() + " and " + pair.two() + " do not reach each other, nor by a third node"));
            }
        }
        if (nodes > MAX_NODES) {
            out.add(new Condition(LARGE, nodes + " nodes are in one mesh; it is made for " + MAX_NODES));
        }
        if (ipv4Used > MAX_USED_SHARE) {
            out.add(new Condition(
                    POOL_LOW, "%.0f %% of the IPv4 pool is taken or cools down".formatted(100 * ipv4Used)));
        }
        return out;
    }
}
