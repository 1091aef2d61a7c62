package dev.vt.scheduler.view;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The placement constraints and preferences of a group.
 *
 * @param require hard; all must hold
 * @param prefer soft
 * @param apart process types of the same environment that lower a node's score
 * @param together process types of the same environment that raise it
 * @param spreadBy label whose values are the domains to spread over
 * @param policy the policy that the workload names
 * @param vm null for an instance
 * @param regions the regions whose nodes may be chosen; empty: all
 */
public record PlacementRules(
        List<LabelTerm> require,
        List<Preference> prefer,
        List<String> apart,
        List<String> together,
        String spreadBy,
        Policy policy,
        @Nullable Standalone vm,
        Set<String> regions) {
    public static final PlacementRules NONE = new PlacementRules(List.of(), List.of(), List.of(), List.of(), "zone");

    public PlacementRules {
        require = List.copyOf(require);
        prefer = List.copyOf(prefer);
        apart = List.copyOf(apart);
        together = List.copyOf(together);
        regions = Set.copyOf(regions);
    }

    /** Creates rules that allow every region. */
    public PlacementRules(
            List<LabelTerm> require,
            List<Preference> prefer,
            List<String> apart,
            List<String> together,
            String spreadBy,
            Policy policy,
            @Nullable Standalone vm) {
        this(require, prefer, apart, together, spreadBy, policy, vm, Set.of());
    }

    public PlacementRules within(Set<String> allowed) {
        return new PlacementRules(require, prefer, apart, together, spreadBy, policy, vm, allowed);
    }

    /** Whether the node has the labels that the hard rules demand of a single node. */
    public boolean admits(NodeView node) {
        return require.stream().allMatch(term -> term.holds(node.labels()))
                && policy.rules().stream()
                        .filter(rule ->
                                rule.on() == PolicyRule.Target.NODE_LABELS && rule.scope() == PolicyRule.Scope.NODE)
                        .allMatch(rule -> switch (rule.effect()) {
                            case REQUIRE -> rule.selects(node.labels());
                            case FORBID -> !rule.selects(node.labels());
                            case PREFER, AVOID -> true;
                        });
    }

    /** Creates the rules of a process without a policy. */
    public PlacementRules(
            List<LabelTerm> require,
            List<Preference> prefer,
            List<String> apart,
            List<String> together,
            String spreadBy) {
        this(require, prefer, apart, together, spreadBy, Policy.NONE, null);
    }

    /**
     * A label preference.
     *
     * @param weight 1–100
     */
    public record Preference(LabelTerm term, int weight) {}

    /**
     * What only a standalone VM has.
     *
     * @param onlyNodeId the only node that may be chosen; null: any
     * @param excluded by node id, why the node cannot take the VM
     */
    public record Standalone(
            Map<String, String> labels, @Nullable String onlyNodeId, Map<String, Exclusion> excluded) {
        public Standalone {
            excluded = Map.copyOf(excluded);
            labels = Map.copyOf(labels);
        }
    }

    /** Why one node cannot take a VM, for a cause that only the caller of the planner knows. */
    public record Exclusion(String reason, String detail) {}

    public static PlacementRules ofVm(Policy policy, Standalone vm) {
        return new PlacementRules(List.of(), List.of(), List.of(), List.of(), NONE.spreadBy, policy, vm);
    }
}
