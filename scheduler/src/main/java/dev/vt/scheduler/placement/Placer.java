package dev.vt.scheduler.placement;

import dev.vt.scheduler.placement.Ranking.Freed;
import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.GroupSpec;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.InstanceView;
import dev.vt.scheduler.view.PlacementRules;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.SchedulerConfig;
import dev.vt.scheduler.view.Snapshot;
import dev.vt.scheduler.view.VolumeView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Picks nodes during one pass and tracks the resources that it has reserved. Used by the planning thread only. */
public final class Placer {

    private final Snapshot snapshot;
    private final NodeTable table;
    private final QuotaTracker quotas;
    private final Candidates.Source candidates;
    private final Map<String, String> volumeHolders = new HashMap<>();
    private final Map<GroupKey, List<Integer>> added = new HashMap<>();
    private final int[] affinity;

    public Placer(Snapshot snapshot, SchedulerConfig config) {
        this.snapshot = snapshot;
        this.table = new NodeTable(snapshot, config);
        this.quotas = new QuotaTracker(snapshot);
        this.candidates = new Candidates.Source(snapshot, config, this::volumeHolder);
        this.affinity = new int[table.nodes.size()];
        for (GroupView group : snapshot.groups()) {
            for (InstanceView instance : group.instances()) {
                for (String volumeId : instance.volumeIds()) {
                    if (holdsVolumes(instance)) {
                        volumeHolders.put(volumeId, instance.id());
                    }
                }
            }
        }
    }

    /**
     * Whether the instance may still use its volumes. Only its node's report that it stopped, or fencing the node,
     * releases them.
     */
    public boolean holdsVolumes(InstanceView instance) {
        return switch (instance.status()) {
            case STOPPED -> false;
            case ALLOCATED, BOOTING, READY, DRAINING, FAILED ->
                !snapshot.node(instance.nodeId()).map(node -> node.fenced()).orElse(false);
        };
    }

    private Optional<String> volumeHolder(String volumeId) {
        String holder = volumeHolders.get(volumeId);
        return holder != null ? Optional.of(holder) : snapshot.volume(volumeId).map(VolumeView::heldBy);
    }

    /**
     * Finds a node for one instance and reserves its memory, disk, address and quota.
     *
     * @param staying the nodes of the group's remaining instances, which count for spreading
     * @param avoid nodes to use only if no other fits
     */
    public Placement place(GroupView group, GroupSpec spec, List<String> staying, Set<String> avoid) {
        Placement found = find(group, spec, staying, avoid, Freed.NOTHING, null);
        return found instanceof Placement.Placed placed ? take(group, placed) : found;
    }

    /** Reserves the result of a check, without the resources that the check assumed to be freed. Empty if the quota does not allow it. */
    public Optional<Placement.Placed> reserve(GroupView group, Placement.Placed placed) {
        return quotas.exceeded(group.orgId(), placed.reserved(), Resources.NONE, 0)
                        .isPresent()
                ? Optional.empty()
                : Optional.of(take(group, placed));
    }

    private Placement.Placed take(GroupView group, Placement.Placed placed) {
        int node = snapshot.nodeIndex(placed.nodeId());
        table.take(node, placed.reserved(), group.spec() != null && group.spec().sleeps());
        quotas.take(group.orgId(), placed.reserved());
        added.computeIfAbsent(group.key(), key -> new ArrayList<>(2)).add(node);
        return new Placement.Placed(
                placed.nodeId(), placed.driver(), placed.reserved(), placed.overheadBytes(), table.takeAddress(node));
    }

    /** Checks whether one instance would fit once {@code leaving} has stopped. Reserves nothing. */
    public Placement wouldFitWithout(GroupView group, GroupSpec spec, List<String> staying, InstanceView leaving) {
        return find(group, spec, staying, Set.of(), freed(leaving), null);
    }

    /** Checks whether one instance would fit now. Reserves nothing. */
    public Placement wouldFit(GroupView group, GroupSpec spec, List<String> staying) {
        return find(group, spec, staying, Set.of(), Freed.NOTHING, null);
    }

    /**
     * Like {@link #place}, and also returns the verdict on every node.
     *
     * @param replaced an instance whose resources count as free
     */
    public Explanation explain(
            GroupView group, GroupSpec spec, List<String> staying, Set<String> avoid, @Nullable InstanceView replaced) {
        List<Explanation.Verdict> verdicts = new ArrayList<>();
        Placement found =
                find(group, spec, staying, avoid, replaced == null ? Freed.NOTHING : freed(replaced), verdicts);
        verdicts.sort(Comparator.comparing(Explanation.Verdict::nodeId));
        return new Explanation(found instanceof Placement.Placed placed ? take(group, placed) : found, verdicts);
    }

    private Freed freed(InstanceView leaving) {
        return new Freed(leaving.id(), snapshot.nodeIndex(leaving.nodeId()), leaving.reserved(), 1);
    }

    /** @param verdicts receives the verdict on each node, unless it is null */
    private Placement find(
            GroupView group,
            GroupSpec spec,
            List<String> staying,
            Set<String> avoid,
            Freed freed,
            @Nullable List<Explanation.Verdict> verdicts) {
        if (spec.secretsMissing()) {
            return new Placement.Blocked(
                    Reasons.SECRETS_MISSING, "the process requires secrets and the environment has none");
        }
        Optional<String> dimension =
                quotas.exceeded(group.orgId(), spec.resources(), freed.reserved(), freed.instances());
        if (dimension.isPresent()) {
            return quotaBlocked(dimension.get());
        }
        if (!spec.placement().policy().exists()) {
            return new Placement.Blocked(
                    Reasons.POLICY_MISSING,
                    "placement policy " + spec.placement().policy().name() + " does not exist");
        }
        Candidates from = verdicts == null
                ? candidates.of(group.key(), spec, freed.instanceId())
                : candidates.traced(group.key(), spec, freed.instanceId(), verdicts);
        if (from.blocked() != null) {
            return from.blocked();
        }
        List<Integer> own = own(group, staying);
        PolicyCheck policies = PolicyCheck.of(snapshot, spec.placement(), own);
        int best;
        try (Ranking ranking =
                new Ranking(table, from, spec, own, fillAffinity(group, spec) ? affinity : null, policies, freed)) {
            for (int i = 0; verdicts != null && i < from.nodes().length; i++) {
                verdicts.add(ranking.verdict(i));
            }
            best = ranking.best(avoid);
            if (best < 0) {
                return ranking.noneFits();
            }
        }
        Resources reserved = reserved(spec, from.overheadBytes()[best]);
        dimension = quotas.exceeded(group.orgId(), reserved, freed.reserved(), freed.instances());
        if (dimension.isPresent()) {
            return quotaBlocked(dimension.get());
        }
        return new Placement.Placed(
                table.nodes.get(from.nodes()[best]).id(),
                from.drivers()[best],
                reserved,
                from.overheadBytes()[best],
                "");
    }

    private static Placement.Blocked quotaBlocked(String dimension) {
        return new Placement.Blocked(
                Reasons.QUOTA_PREFIX + dimension, "the organisation's " + dimension + " does not allow one more");
    }

    private static Resources reserved(GroupSpec spec, long overheadBytes) {
        Resources asked = spec.resources();
        return new Resources(asked.cpuMillis(), asked.memoryBytes() + overheadBytes, asked.diskBytes());
    }

    private List<Integer> own(GroupView group, List<String> staying) {
        List<Integer> nodes = new ArrayList<>(added.getOrDefault(group.key(), List.of()));
        for (String nodeId : staying) {
            int node = snapshot.nodeIndex(nodeId);
            if (node >= 0) {
                nodes.add(node);
            }
        }
        return nodes;
    }

    /**
     * Fills {@link #affinity} for all nodes, excluding the neutral 500. Returns whether the group has any affinity
     * rules.
     */
    private boolean fillAffinity(GroupView group, GroupSpec spec) {
        PlacementRules rules = spec.placement();
        if (rules.prefer().isEmpty()
                && rules.apart().isEmpty()
                && rules.together().isEmpty()) {
            return false;
        }
        for (int node = 0; node < affinity.length; node++) {
            int sum = 0;
            for (PlacementRules.Preference preference : rules.prefer()) {
                if (preference.term().holds(table.nodes.get(node).labels())) {
                    sum += 5 * preference.weight();
                }
            }
            affinity[node] = sum;
        }
        rules.together().forEach(process -> addPresence(group.key(), process, 100));
        rules.apart().forEach(process -> addPresence(group.key(), process, -100));
        return true;
    }

    private void addPresence(GroupKey self, String process, int points) {
        GroupKey other = new GroupKey(self.envId(), process);
        boolean[] present = new boolean[affinity.length];
        snapshot.group(other)
                .ifPresent(group -> group.instances().forEach(instance -> {
                    int node = snapshot.nodeIndex(instance.nodeId());
                    if (node >= 0 && instance.live()) {
                        present[node] = true;
                    }
                }));
        // A process with a volume will start on the volume's node.
        snapshot.group(other).map(GroupView::spec).map(GroupSpec::volumeIds).orElse(List.of()).stream()
                .flatMap(volumeId -> snapshot.volume(volumeId).stream())
                .mapToInt(volume -> snapshot.nodeIndex(volume.homeNodeId()))
                .filter(node -> node >= 0)
                .forEach(node -> present[node] = true);
        added.getOrDefault(other, List.of()).forEach(node -> present[node] = true);
        for (int node = 0; node < present.length; node++) {
            if (present[node]) {
                affinity[node] += points;
            }
        }
    }
}
