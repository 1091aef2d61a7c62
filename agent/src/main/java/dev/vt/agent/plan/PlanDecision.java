package dev.vt.agent.plan;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.overlay.mesh.MeshRules;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The decision to apply, ignore or refuse a plan. Pure. */
sealed interface PlanDecision {
    /** The plan replaces the active one. */
    record Apply() implements PlanDecision {}

    /** The plan is a harmless duplicate or arrived late. */
    record Ignore() implements PlanDecision {}

    /**
     * The plan is rejected, except for the stops that it orders.
     *
     * @param reason {@code plan_refused} or {@code plan_held_mass_stop}
     */
    record Refuse(String reason, String detail) implements PlanDecision {}

    /**
     * @param appliedCursor the cursor of the active plan, or −1 if there is none
     * @param running the ids of the running instances
     */
    static PlanDecision decide(
            NodePlan plan, String clusterId, String nodeId, long appliedCursor, Set<String> running) {
        if (!plan.specVersion().equals("v1")) {
            return new Refuse("plan_refused", "spec version " + plan.specVersion());
        }
        if (!plan.clusterId().equals(clusterId) || !plan.nodeId().equals(nodeId)) {
            return new Refuse("plan_refused", "the plan is for another node or cluster");
        }
        if (plan.cursorEventId() <= appliedCursor) {
            return new Ignore();
        }
        NodeNetwork network = plan.network();
        Optional<String> refusal = network == null ? Optional.empty() : MeshRules.refusal(network);
        if (refusal.isPresent()) {
            return new Refuse("plan_refused", "network: " + refusal.get());
        }
        Set<String> stops = stops(plan, running);
        if (!plan.confirmMassStop()
                && stops.size() > NodePlan.MAX_UNCONFIRMED_STOPS
                && stops.size() * 2 > running.size()) {
            return new Refuse("plan_held_mass_stop", stops.size() + " of " + running.size() + " would stop");
        }
        return new Apply();
    }

    /** Whether the stops of a refused plan apply: it must be for this node, and newer than the active plan. */
    static boolean mayStop(NodePlan plan, String clusterId, String nodeId, long appliedCursor) {
        return plan.clusterId().equals(clusterId)
                && plan.nodeId().equals(nodeId)
                && plan.cursorEventId() > appliedCursor;
    }

    private static Set<String> stops(NodePlan plan, Set<String> running) {
        Map<String, DesiredState> desired = plan.instances().stream()
                .collect(Collectors.toMap(Assignment::instanceId, Assignment::desiredState, (a, b) -> b));
        Set<String> stops = new TreeSet<>();
        for (String id : running) {
            if (desired.get(id) != DesiredState.RUNNING) {
                stops.add(id);
            }
        }
        return stops;
    }
}
