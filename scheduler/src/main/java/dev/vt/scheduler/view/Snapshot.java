package dev.vt.scheduler.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The input of one pass, at one event id. A pass plans every group of the snapshot. A partial snapshot holds whole
 * environments and <em>all</em> nodes, whose usage includes instances outside the snapshot.
 *
 * <p>Immutable. The order of the input lists does not matter.
 */
public final class Snapshot {
    private final List<NodeView> nodes;
    private final List<GroupView> groups;
    private final Map<String, Integer> nodeIndex;
    private final Map<String, OrgView> orgs;
    private final Map<String, VolumeView> volumes;
    private final Set<String> suspectedRegions;
    private final boolean hasRegions;
    private final List<Resident> residents;
    private final RespreadView respread;

    private Snapshot(
            List<NodeView> nodes,
            List<GroupView> groups,
            List<OrgView> orgs,
            List<VolumeView> volumes,
            Set<String> suspectedRegions) {
        this.nodes = sorted(nodes, Comparator.comparing(NodeView::id));
        this.groups = sorted(groups, Comparator.comparing(GroupView::key));
        this.suspectedRegions = Set.copyOf(suspectedRegions);
        this.hasRegions = nodes.stream().anyMatch(node -> !node.region().isEmpty());
        this.nodeIndex = HashMap.newHashMap(nodes.size());
        for (int i = 0; i < this.nodes.size(); i++) {
            if (nodeIndex.put(this.nodes.get(i).id(), i) != null) {
                throw new IllegalArgumentException(
                        "duplicate node: " + this.nodes.get(i).id());
            }
        }
        this.orgs = HashMap.newHashMap(orgs.size());
        orgs.forEach(org -> this.orgs.put(org.id(), org));
        this.volumes = HashMap.newHashMap(volumes.size());
        volumes.forEach(volume -> this.volumes.put(volume.id(), volume));
        this.residents = List.of();
        this.respread = RespreadView.OFF;
    }

    private Snapshot(Snapshot base, List<Resident> residents, RespreadView respread) {
        this.nodes = base.nodes;
        this.groups = base.groups;
        this.suspectedRegions = base.suspectedRegions;
        this.hasRegions = base.hasRegions;
        this.nodeIndex = base.nodeIndex;
        this.orgs = base.orgs;
        this.volumes = base.volumes;
        this.residents = sorted(residents, Comparator.comparing(Resident::id).thenComparing(Resident::nodeId));
        this.respread = respread;
    }

    /**
     * @param suspectedRegions those in which more than half of the nodes became unresponsive together, so no instance is replaced for
     *     that reason alone
     */
    public static Snapshot of(
            List<NodeView> nodes,
            List<GroupView> groups,
            List<OrgView> orgs,
            List<VolumeView> volumes,
            Set<String> suspectedRegions) {
        return new Snapshot(nodes, groups, orgs, volumes, suspectedRegions);
    }

    private static <T> List<T> sorted(List<T> values, Comparator<T> order) {
        List<T> copy = new ArrayList<>(values);
        copy.sort(order);
        return List.copyOf(copy);
    }

    /** Sorted by id. */
    public List<NodeView> nodes() {
        return nodes;
    }

    /** Sorted by key. */
    public List<GroupView> groups() {
        return groups;
    }

    public Optional<GroupView> group(GroupKey key) {
        int low = 0;
        int high = groups.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = groups.get(middle).key().compareTo(key);
            if (order == 0) {
                return Optional.of(groups.get(middle));
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return Optional.empty();
    }

    /** Returns the index in {@link #nodes()}, or -1 if the node was deleted. */
    public int nodeIndex(String nodeId) {
        return nodeIndex.getOrDefault(nodeId, -1);
    }

    public Optional<NodeView> node(String nodeId) {
        int index = nodeIndex(nodeId);
        return index < 0 ? Optional.empty() : Optional.of(nodes.get(index));
    }

    public Optional<OrgView> org(String orgId) {
        return Optional.ofNullable(orgs.get(orgId));
    }

    public Optional<VolumeView> volume(String volumeId) {
        return Optional.ofNullable(volumes.get(volumeId));
    }

    /** Whether most nodes of this node's region are unresponsive. The nodes without a region count as one region. */
    public boolean massSuspicion(NodeView node) {
        return suspectedRegions.contains(node.region());
    }

    /** Whether any node has a region. */
    public boolean hasRegions() {
        return hasRegions;
    }

    /** Whether the node is deleted, or its instances must be replaced elsewhere. */
    public boolean lost(String nodeId) {
        int index = nodeIndex(nodeId);
        return index < 0 || nodes.get(index).lost(massSuspicion(nodes.get(index)));
    }

    /** Returns this snapshot with the workloads that policies select, and with the conditions for spreading instances out. */
    public Snapshot with(List<Resident> newResidents, RespreadView newRespread) {
        return new Snapshot(this, newResidents, newRespread);
    }

    /** Sorted by id. */
    public List<Resident> residents() {
        return residents;
    }

    public RespreadView respread() {
        return respread;
    }
}
