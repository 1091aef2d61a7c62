package dev.vt.control.compute.ha;

import dev.vt.control.compute.vm.VmHaStatus.State;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.kernel.lease.Fencing;
import dev.vt.kernel.lease.LeaseRecord;
import org.jspecify.annotations.Nullable;

/** Decides whether a highly available VM is restarted on another node, or why it is not. Pure. */
final class FailoverDecider {
    /** Where a VM is in its lifecycle, as far as a failover is concerned. */
    enum Phase {
        /** It is stopped, is being created or deleted, has no node, or a user is restoring it. */
        INACTIVE,
        /** It is meant to run on its node. */
        ACTIVE,
        /** A failover waits for the scheduler. */
        UNPLACED,
        /** Its new node is restoring its disks, and has not been asked to run it. */
        RESTORING
    }

    /** @param outage null if the VM's node is online */
    record Facts(
            String vmId,
            String name,
            Phase phase,
            Fencing fencing,
            @Nullable NodeOutage outage,
            LeaseRecord lease,
            boolean hasBackup,
            int recentRestarts,
            int maxRestarts) {}

    /** What the leader does next. */
    enum Action {
        NONE,
        POWER_OFF,
        RESTART,
        /** Finds another node for a restore. This needs no fence. */
        PLACE_AGAIN
    }

    record Verdict(Action action, State state, @Nullable String detail) {}

    private FailoverDecider() {}

    static Verdict decide(Facts vm) {
        NodeOutage outage = vm.outage();
        return switch (vm.phase()) {
            case INACTIVE -> waits(State.INACTIVE, null);
            case UNPLACED -> waits(State.RESTARTING, "waiting for a node: vt placement explain vm/" + vm.name());
            case RESTORING -> new Verdict(isLost(outage) ? Action.PLACE_AGAIN : Action.NONE, State.RESTARTING, null);
            case ACTIVE -> outage == null ? onHealthyNode(vm) : onFailedNode(vm, outage);
        };
    }

    private static Verdict onHealthyNode(Facts vm) {
        if (!vm.hasBackup()) {
            return waits(State.NO_BACKUP, "a failover needs a backup: vt vms backups create " + vm.name() + " --wait");
        }
        if (!vm.lease().covers(vm.vmId()) || vm.lease().adopted().vms().get(vm.vmId()) != vm.fencing()) {
            return waits(
                    State.PENDING, "its node has not confirmed the lease yet; an agent of an older version never does");
        }
        if (vm.fencing() == Fencing.SELF && !vm.lease().guards(vm.vmId())) {
            return waits(State.NO_WITNESS, "self-fencing needs at least one other online node");
        }
        return waits(
                State.PROTECTED,
                vm.recentRestarts() < vm.maxRestarts() ? null : "a failover would have to wait: " + limitReached(vm));
    }

    private static String limitReached(Facts vm) {
        return "the VM has used its " + vm.maxRestarts() + " restarts per hour; to allow one more: "
                + "vt config set ha.max_restarts_per_hour=" + (vm.recentRestarts() + 1);
    }

    private static Verdict onFailedNode(Facts vm, NodeOutage outage) {
        String cause = outage.describe() + "; ";
        String fenceByHand = "once the machine is certainly off: vt nodes fence " + outage.nodeName();
        if (!vm.hasBackup()) {
            return waits(State.NO_BACKUP, cause + "the VM has no backup, so it waits for its node");
        }
        if (!vm.lease().covers(vm.vmId())) {
            return waits(
                    State.UNPROTECTED,
                    cause + "it is not known to hold a lease on the VM; " + fenceByHand
                            + ", then vt vms backups restore " + vm.name());
        }
        if (!vm.lease().permitsRestart(vm.vmId(), vm.fencing())) {
            boolean powersOff = vm.fencing() == Fencing.DEVICE
                    && isLost(outage)
                    && vm.lease().isSuspended();
            return new Verdict(
                    powersOff ? Action.POWER_OFF : Action.NONE, State.FENCE_PENDING, cause + awaited(vm) + fenceByHand);
        }
        if (vm.recentRestarts() >= vm.maxRestarts()) {
            return waits(State.RESTART_LIMIT, cause + limitReached(vm));
        }
        return new Verdict(Action.RESTART, State.RESTARTING, cause + "the VM is about to restart on another node");
    }

    private static String awaited(Facts vm) {
        return switch (vm.fencing()) {
            case SELF ->
                vm.lease().guards(vm.vmId())
                        ? "waiting for the other nodes to confirm that its lease has expired; or, "
                        : "no other node can confirm that the VM has stopped; ";
            case DEVICE -> "waiting for the fence hook to power it off (see the leader's log); or, ";
            case MANUAL -> "";
        };
    }

    private static boolean isLost(@Nullable NodeOutage outage) {
        return outage != null && outage.kind() != NodeOutage.Kind.SUSPECT;
    }

    private static Verdict waits(State state, @Nullable String detail) {
        return new Verdict(Action.NONE, state, detail);
    }
}
