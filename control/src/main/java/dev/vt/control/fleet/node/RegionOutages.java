package dev.vt.control.fleet.node;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the regions that have fallen silent as a whole. */
public final class RegionOutages {
    /** The reason code of a node that is cut off. */
    public static final String REASON = "region_unreachable";

    private RegionOutages() {}

    /** Returns the regions that have a node which is cut off, and none that is online. */
    public static Set<String> unreachable(List<Node> nodes) {
        Set<String> regions = new TreeSet<>();
        nodes.stream().filter(Node::cutOff).forEach(node -> regions.add(node.region()));
        nodes.stream()
                .filter(node -> node.state() != NodeState.Admission.ENROLLED
                        && NodeOutage.of(node).isEmpty())
                .forEach(node -> regions.remove(node.region()));
        return regions;
    }
}
