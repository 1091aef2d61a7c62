package dev.vt.control.network;

import dev.vt.control.fleet.node.Node;
import dev.vt.overlay.address.Ipv6Prefix;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the region of an instance by the node's block that contains its address. Immutable. */
final class RegionBlocks {
    private static final int BLOCK_LENGTH = 80;

    private final Map<Ipv6Prefix, String> regions;

    RegionBlocks(List<Node> nodes) {
        this.regions = nodes.stream()
                .filter(node -> !node.region().isEmpty())
                .collect(Collectors.toMap(node -> Ipv6Prefix.parse(node.addressBlock()), Node::region));
    }

    /** Returns null if the node has no region. */
    @Nullable
    String of(String address) {
        return regions.isEmpty() ? null : regions.get(Ipv6Prefix.parse(address).truncated(BLOCK_LENGTH));
    }
}
