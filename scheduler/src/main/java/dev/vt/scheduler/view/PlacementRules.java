package dev.vt.scheduler.view;

import java.util.List;
import java.util.Map;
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
 */
public record PlacementRules(
        List<LabelTerm> require,
        List<Preference> prefer,
        List<String> apart,
        List<String> together,
        String spreadBy,
        Policy policy,
        @Nullable Standalone vm) {
    public static final PlacementRules NONE = new PlacementRules(List.of(), List.of(), List.of(), List.of(), "zone");

    public PlacementRules {
        require = List.copyOf(require);
        prefer = List.copyOf(prefer);
        apart = List.copyOf(apart);
        together = List.copyOf(together);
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
