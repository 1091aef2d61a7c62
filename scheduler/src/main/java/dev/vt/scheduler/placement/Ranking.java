package dev.vt.scheduler.placement;

import dev.vt.scheduler.view.GroupSpec;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Filters and scores the candidates for one instance by what changes during a pass: policies, capacity and the group's other
 * instances. It borrows the table's scratch counters until it is closed. Used by the planning thread only.
 */
final class Ranking implements AutoCloseable {
    private static final int NEUTRAL_AFFINITY = 500;
    private static final int MAX_CAUSES = 3;

    /** The filters, in the order in which they are applied. */
    private enum Filter {
        POLICY,
        MEMORY,
        DISK,
        ADDRESS
    }

    /** The resources that a stopping instance will release. */
    record Freed(String instanceId, int node, Resources reserved, int instances) {
        static final Freed NOTHING = new Freed("", -1, Resources.NONE, 0);

        Resources on(int other) {
            return other == node ? reserved : Resources.NONE;
        }
    }

    private final NodeTable table;
    private final Candidates from;
    private final Resources asked;
    private final boolean sleeps;
    private final Weights weights;
    private final NodeTable.Domains domains;
    private final List<Integer> own;
    private final int @Nullable [] affinity;
    private final @Nullable PolicyCheck policies;
    private final Freed freed;

    /** Only operators see why a VM is blocked, so the reason may name other workloads. */
    private final boolean isVm;

    /**
     * @param own the nodes of the group's other instances
     * @param affinity the points of the process's preferences by node; null if it has none
     */
    Ranking(
            NodeTable table,
            Candidates from,
            GroupSpec spec,
            List<Integer> own,
            int @Nullable [] affinity,
            @Nullable PolicyCheck policies,
            Freed freed) {
        this.table = table;
        this.from = from;
        this.asked = spec.resources();
        this.sleeps = spec.sleeps();
        this.weights = Weights.of(spec.strategy());
        this.domains = table.domains(spec.placement().spreadBy());
        this.own = own;
        this.affinity = affinity;
        this.policies = policies;
        this.freed = freed;
        this.isVm = spec.placement().vm() != null;
        for (int node : own) {
            table.sameGroup[node]++;
            domains.scratch()[domains.ofNode()[node]]++;
        }
    }

    @Override
    public void close() {
        for (int node : own) {
            table.sameGroup[node] = 0;
            domains.scratch()[domains.ofNode()[node]] = 0;
        }
    }

    /**
     * Returns the index of the best candidate, or -1. Ties go to the node with fewer workloads, then to the smaller id.
     *
     * @param avoid nodes to use only if no other fits
     */
    int best(Set<String> avoid) {
        int best = -1;
        long bestScore = Long.MIN_VALUE;
        int bestDrawbacks = Integer.MAX_VALUE;
        for (int i = 0; i < from.nodes().length; i++) {
            if (failed(i) != null) {
                continue;
            }
            int node = from.nodes()[i];
            long score = score(i).total();
            int drawbacks = drawbacks(node, avoid);
            boolean better = best < 0
                    || score > bestScore
                    || (score == bestScore && table.instances[node] < table.instances[from.nodes()[best]]);
            if (drawbacks == bestDrawbacks ? better : drawbacks < bestDrawbacks) {
                best = i;
                bestScore = score;
                bestDrawbacks = drawbacks;
            }
        }
        return best;
    }

    /** Counts the reasons to use the node only if no other fits. They outweigh any score. */
    private int drawbacks(int node, Set<String> avoid) {
        boolean avoided =
                !avoid.isEmpty() && avoid.contains(table.nodes.get(node).id());
        return (avoided ? 1 : 0)
                + (table.unstable[node] ? 1 : 0)
                + (policies != null && policies.blocksStoppedVm(node) ? 1 : 0);
    }

    /** Returns the reason why no candidate fits: the first filter after which none is left. */
    Placement.Blocked noneFits() {
        Filter last = Filter.POLICY;
        Map<String, Set<String>> causesByRule = new TreeMap<>();
        for (int i = 0; i < from.nodes().length; i++) {
            Filter failed = failed(i);
            if (failed != null && failed.compareTo(last) > 0) {
                last = failed;
            }
            PolicyCheck.Violation violation = violation(i);
            if (violation != null) {
                causesByRule
                        .computeIfAbsent(violation.rule(), rule -> new TreeSet<>())
                        .add(violation.cause());
            }
        }
        return switch (last) {
            case POLICY ->
                new Placement.Blocked(Reasons.POLICY_VIOLATED, "no candidate satisfies " + summary(causesByRule));
            case MEMORY ->
                new Placement.Blocked(
                        Reasons.NO_CAPACITY_MEMORY,
                        "no candidate has " + (asked.memoryBytes() >> 20) + " MiB and the driver's overhead free");
            case DISK ->
                new Placement.Blocked(
                        Reasons.NO_CAPACITY_DISK,
                        "no candidate has " + (asked.diskBytes() >> 20) + " MiB of scratch disk free");
            case ADDRESS -> new Placement.Blocked(Reasons.IPAM_EXHAUSTED, "no candidate has a free overlay address");
        };
    }

    /** Names one rule only, because the detail of an event is limited in length. */
    private String summary(Map<String, Set<String>> causesByRule) {
        Map.Entry<String, Set<String>> first =
                causesByRule.entrySet().iterator().next();
        String rules = first.getKey() + (causesByRule.size() > 1 ? " and the other rules" : "");
        return isVm
                ? rules + ": " + first.getValue().stream().limit(MAX_CAUSES).collect(Collectors.joining("; "))
                : rules;
    }

    Explanation.Verdict verdict(int candidate) {
        int node = from.nodes()[candidate];
        String id = table.nodes.get(node).id();
        PolicyCheck.Violation violation = violation(candidate);
        if (violation != null) {
            return new Explanation.Rejected(id, Reasons.POLICY_VIOLATED, violation.rule() + ": " + violation.cause());
        }
        Filter failed = failed(candidate);
        if (failed == Filter.MEMORY) {
            return new Explanation.Rejected(
                    id, Reasons.NO_CAPACITY_MEMORY, shortage(memory(candidate), freeMemory(node)));
        }
        if (failed == Filter.DISK) {
            return new Explanation.Rejected(id, Reasons.NO_CAPACITY_DISK, shortage(asked.diskBytes(), freeDisk(node)));
        }
        return failed == Filter.ADDRESS
                ? new Explanation.Rejected(id, Reasons.IPAM_EXHAUSTED, "the node has no free overlay address")
                : new Explanation.Scored(id, score(candidate));
    }

    private static String shortage(long needed, long free) {
        return (needed >> 20) + " MiB needed, " + (Math.max(0, free) >> 20) + " MiB free";
    }

    private @Nullable Filter failed(int candidate) {
        int node = from.nodes()[candidate];
        if (violation(candidate) != null) {
            return Filter.POLICY;
        }
        if (memory(candidate) > freeMemory(node)) {
            return Filter.MEMORY;
        }
        if (asked.diskBytes() > freeDisk(node)) {
            return Filter.DISK;
        }
        return table.hasAddress(node) ? null : Filter.ADDRESS;
    }

    private PolicyCheck.@Nullable Violation violation(int candidate) {
        return policies == null ? null : policies.violation(from.nodes()[candidate]);
    }

    private long memory(int candidate) {
        return table.memoryNeeded(
                from.nodes()[candidate], asked.memoryBytes() + from.overheadBytes()[candidate], sleeps);
    }

    private long freeMemory(int node) {
        return table.memoryAllocatable[node]
                - table.memoryUsed[node]
                + freed.on(node).memoryBytes();
    }

    private long freeDisk(int node) {
        return table.diskAllocatable[node]
                - table.diskUsed[node]
                + freed.on(node).diskBytes();
    }

    private Score score(int candidate) {
        int node = from.nodes()[candidate];
        long freeCpu = table.cpuAllocatable[node]
                - table.cpuUsed[node]
                + freed.on(node).cpuMillis();
        long points = (affinity == null ? 0L : affinity[node]) + (policies == null ? 0 : policies.points(node));
        return new Score(
                (long) weights.group() * (1000 / (1 + table.sameGroup[node])),
                (long) weights.domain() * (1000 / (1 + domains.scratch()[domains.ofNode()[node]])),
                weights.memory() * share(freeMemory(node) - memory(candidate), table.memoryAllocatable[node]),
                weights.cpu() * share(freeCpu - asked.cpuMillis(), table.cpuAllocatable[node]),
                (long) weights.health() * table.healthPart[node],
                (long) weights.affinity() * Math.clamp(NEUTRAL_AFFINITY + points, 0, 1000));
    }

    private static long share(long free, long total) {
        return total == 0 ? 0 : 1000 * Math.max(0, free) / total;
    }
}
