package dev.vt.control.compute.relocation;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.scheduler.vm.Rebalancer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The migrations that would improve the placement of running VMs. */
record RebalancePlan(
        @Doc("Whether the leader runs the plan periodically (scheduler.rebalance).")
        boolean automatic,

        @Doc("The increase of a VM's score that justifies a move.")
        int minGainPercent,

        @Doc("How many more migrations may start now.") int freeSlots,

        @Doc("The number of migrations that are running in the cluster.")
        int runningMigrations,

        @Doc("Why nothing is planned at the moment.") @Nullable
        String pausedBecause,

        @Doc("In order; each assumes that those before it have finished.")
        List<Move> moves,

        @Doc("The number of running VMs that are left alone after a recent migration (scheduler.rebalance_rest_hours).")
        int restingVms) {
    /** One planned migration. */
    @Ref("RebalanceMove")
    record Move(
            String vmId, String vmName, String fromNodeId, String toNodeId, Rebalancer.Cause cause, int gainPercent) {
        static Move of(Rebalancer.Move move) {
            Rebalancer.Running vm = move.vm();
            return new Move(
                    vm.demand().id(),
                    vm.demand().name(),
                    vm.nodeId(),
                    move.to().nodeId(),
                    move.cause(),
                    move.gainPercent());
        }
    }
}
