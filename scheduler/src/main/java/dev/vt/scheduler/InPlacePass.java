package dev.vt.scheduler;

import dev.vt.kernel.SharedVolumes;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.InstanceStatus;
import dev.vt.scheduler.view.InstanceView;
import dev.vt.scheduler.view.NodeHealth;
import dev.vt.scheduler.view.NodeState;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.VolumeServer;
import dev.vt.scheduler.view.VolumeView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Plans a group with volumes, which has at most one instance and replaces it in place. The next instance starts once
 * the node has reported the previous one stopped, or is fenced. An instance on an unresponsive node is never assumed to
 * have stopped.
 */
final class InPlacePass extends GroupPass {
    /** No instance may run while one of its volumes is moving to another node. */
    private final boolean moving;

    private @Nullable InstanceView keeper;
    private @Nullable Missing missing;
    private int holding;

    InPlacePass(Pass pass, GroupView group) {
        super(pass, group);
        this.moving = spec != null
                && spec.volumeIds().stream()
                        .anyMatch(id ->
                                pass.snapshot.volume(id).map(VolumeView::moving).orElse(false));
    }

    @Override
    void assess() {
        for (InstanceView instance : instances) {
            if (instance.status() != InstanceStatus.STOPPED && holds(instance)) {
                holding++;
            }
            switch (instance.desired()) {
                case STOPPED -> {}
                case DRAINING -> {
                    if (instance.status() != InstanceStatus.STOPPED) {
                        finishDraining(instance);
                    }
                }
                case RUNNING -> assessRunning(instance);
            }
        }
    }

    /**
     * A process whose volumes were detached may replace an instance that still has them, but only after that instance
     * has stopped.
     */
    private boolean holds(InstanceView instance) {
        return pass.placer().holdsVolumes(instance);
    }

    private void assessRunning(InstanceView instance) {
        if (wanted == 0) {
            leave(instance, goneReason());
        } else if (pass.lost(instance)) {
            assessLost(instance);
        } else if (moving) {
            leave(instance, Reasons.VOLUME_MOVING);
        } else if (pass.node(instance).map(NodeView::drainForced).orElse(false) && pass.onDrainingNode(instance)) {
            leave(instance, Reasons.NODE_DRAINING);
        } else if (holdsSharedVolume(instance)) {
            leave(instance, Reasons.ROLLOUT_REPLACE);
        } else if (held != null) {
            keeper = instance;
        } else if (!matches(instance)) {
            replaceOld(instance);
        } else if (failed(instance)) {
            replaceFailed(instance);
        } else {
            keep(instance);
        }
    }

    /** A volume that has become shared must be released before its server, and so any successor, can start. */
    private boolean holdsSharedVolume(InstanceView instance) {
        return !group.key().processType().equals(SharedVolumes.SERVER)
                && VolumeServer.of(pass.snapshot, group.key().envId())
                        .filter(found -> instance.volumeIds().stream().anyMatch(found.volumeIds()::contains))
                        .isPresent();
    }

    private void assessLost(InstanceView instance) {
        boolean fenced = pass.node(instance).map(NodeView::fenced).orElse(true);
        if (fenced) {
            pass.leave(group.key(), instance, DesiredState.STOPPED, 0, Reasons.NODE_OFFLINE);
            return;
        }
        keeper = instance;
        boolean disabled = pass.node(instance)
                .filter(node -> node.state() == NodeState.DISABLED)
                .isPresent();
        missing = new Missing(
                Reasons.VOLUME_HOME_NODE_OFFLINE,
                instance.nodeId() + " holds the volumes and is "
                        + (disabled
                                ? "disabled; to use it again: vt nodes activate " + instance.nodeId()
                                : "not responding; it may still run the instance"),
                true);
    }

    private void replaceOld(InstanceView instance) {
        Placement next = spec == null
                ? new Placement.Blocked(Reasons.NO_NODES_ACTIVE, "no release")
                : pass.placer().wouldFitWithout(group, spec, List.of(), instance);
        switch (next) {
            case Placement.Placed ignored -> {
                leave(instance, Reasons.ROLLOUT_REPLACE);
                missing = Missing.progress(Reasons.ROLLING, "the old instance stops before the new one starts");
            }
            case Placement.Blocked why -> {
                keeper = instance;
                missing = Missing.of(why);
            }
        }
    }

    private void replaceFailed(InstanceView instance) {
        if (replacements.nextAt().isAfter(pass.now)) {
            pass.wake(replacements.nextAt());
            keeper = instance;
            missing = replacements.stalled() ? stalled() : backoff(replacements.nextAt());
        } else {
            pass.leave(group.key(), instance, DesiredState.STOPPED, 0, Reasons.INSTANCE_FAILED);
            replacements.record(instance.nodeId());
        }
    }

    private void keep(InstanceView instance) {
        keeper = instance;
        if (pass.onDrainingNode(instance)) {
            pass.drainBlockers.add(new DrainBlocker(instance.nodeId(), instance.id(), Reasons.DRAIN_BLOCKED_STATEFUL));
        }
        if (!countsAsReady(instance)) {
            missing = Missing.progress(Reasons.STARTING, "not ready yet: 1 of 1");
        }
    }

    @Override
    void demand() {
        starts = wanted > 0 && !moving && held == null && keeper == null && holding == 0 ? 1 : 0;
    }

    @Override
    List<String> stayingNodes() {
        return List.of();
    }

    @Override
    Standing settle() {
        boolean ready = keeper != null && matches(keeper) && countsAsReady(keeper);
        int matching = placedNodes.size() + (keeper != null && matches(keeper) ? 1 : 0);
        if (blocked != null) {
            missing = Missing.of(blocked);
        } else if (!placedNodes.isEmpty()) {
            missing = Missing.progress(Reasons.STARTING, "not ready yet: 1 of 1");
        } else if (moving && wanted > 0 && missing == null) {
            missing = Missing.progress(Reasons.VOLUME_MOVING, "starts again when its volume is on the other node");
        } else if (missing == null && held != null) {
            missing = held;
        } else if (missing == null && holding > 0 && keeper == null) {
            missing = waitingForStop();
        }
        return new Standing(missing, ready ? 1 : 0, matching);
    }

    private Missing waitingForStop() {
        for (InstanceView instance : instances) {
            boolean silent = pass.node(instance)
                    .map(node -> node.health() == NodeHealth.OFFLINE)
                    .orElse(false);
            if (silent && holds(instance) && wanted > 0) {
                return new Missing(
                        Reasons.VOLUME_HOME_NODE_OFFLINE,
                        instance.nodeId() + " is not responding; " + instance.id() + " may still run there",
                        true);
            }
        }
        return Missing.progress(Reasons.DRAINING, "waiting for the node to report that the last instance has stopped");
    }
}
