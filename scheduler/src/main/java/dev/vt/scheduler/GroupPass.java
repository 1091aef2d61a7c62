package dev.vt.scheduler;

import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.GroupSpec;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.InstanceStatus;
import dev.vt.scheduler.view.InstanceView;
import dev.vt.scheduler.view.NodeHealth;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.RestartPolicy;
import dev.vt.scheduler.view.VolumeServer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Plans one group during one pass: {@link #assess}, then {@link #demand}, then placement of {@link #starts} instances,
 * then {@link #settle}. Used by the planning thread only.
 */
abstract sealed class GroupPass permits RollingPass, InPlacePass {
    final Pass pass;
    final GroupView group;
    final @Nullable GroupSpec spec;
    final int wanted;

    /** Null unless the group mounts shared volumes. */
    final @Nullable VolumeServer server;

    final Replacements replacements;
    final List<InstanceView> instances;

    /** Instances that were told to drain and have not been reported stopped. */
    final List<InstanceView> leaving = new ArrayList<>();

    final List<String> placedNodes = new ArrayList<>();
    int starts;
    Placement.@Nullable Blocked blocked;

    /** Set before {@link #assess} if the group waits for another. It then starts nothing, and its old instances keep running. */
    @Nullable
    Missing held;

    GroupPass(Pass pass, GroupView group) {
        this.pass = pass;
        this.group = group;
        this.spec = group.spec();
        this.wanted = group.wanted();
        this.replacements = new Replacements(group.failures(), pass.config, pass.now);
        List<InstanceView> sorted = new ArrayList<>(group.instances());
        sorted.sort(Comparator.comparing(InstanceView::id));
        this.instances = sorted;
        this.server = spec != null && spec.sharesVolumes()
                ? VolumeServer.of(pass.snapshot, group.key().envId()).orElse(null)
                : null;
        if (server != null && !server.ready() && wanted > 0) {
            held = Missing.progress(Reasons.WAITING_FOR_DEPENDENCY, VolumeServer.WAITING);
        }
    }

    static GroupPass of(Pass pass, GroupView group) {
        boolean mounts = group.spec() != null && group.spec().inPlace();
        boolean mounted = group.instances().stream()
                .anyMatch(instance -> !instance.volumeIds().isEmpty() && instance.status() != InstanceStatus.STOPPED);
        return mounts || mounted ? new InPlacePass(pass, group) : new RollingPass(pass, group);
    }

    /** Classifies every instance, and stops those that must stop regardless of placement. */
    abstract void assess();

    /** Decides how many instances to start, once all groups are assessed. */
    abstract void demand();

    /** Returns the nodes of the instances that will keep running. */
    abstract List<String> stayingNodes();

    /** After placement, decides which old instances can stop now and returns the remaining gap. */
    abstract Standing settle();

    final Set<String> avoidedNodes() {
        return replacements.failedNodes();
    }

    final boolean matches(InstanceView instance) {
        boolean volumesMoved = server != null
                && instance.status() != InstanceStatus.STOPPED
                && !server.nodeId().equals(instance.nodeId());
        return spec != null && spec.hash().equals(instance.specHash()) && !volumesMoved;
    }

    /**
     * Whether the instance exited as its restart policy allows. It is not replaced, and counts as ready unless it
     * exited with an error.
     */
    final boolean completed(InstanceView instance) {
        return instance.status() == InstanceStatus.STOPPED
                && spec != null
                && matches(instance)
                && spec.restart() != RestartPolicy.ALWAYS;
    }

    final boolean countsAsReady(InstanceView instance) {
        if (completed(instance)) {
            return !instance.exitedWithError();
        }
        if (instance.status() != InstanceStatus.READY || instance.readySince() == null || spec == null) {
            return false;
        }
        Instant counted = instance.readySince().plusSeconds(spec.rollout().minReadySeconds());
        pass.wake(counted);
        return !counted.isAfter(pass.now);
    }

    /** Whether a matching instance has to be replaced. */
    final boolean failed(InstanceView instance) {
        return switch (instance.status()) {
            case FAILED -> true;
            case STOPPED -> !completed(instance);
            case ALLOCATED, BOOTING -> startupTimedOut(instance);
            case READY, DRAINING -> false;
        };
    }

    private boolean startupTimedOut(InstanceView instance) {
        if (instance.firstReadyAt() != null || spec == null) {
            return false;
        }
        Instant deadline = instance.allocatedAt().plusSeconds(spec.rollout().startupTimeoutSeconds());
        if (deadline.isAfter(pass.now)) {
            pass.wake(deadline);
            return false;
        }
        // When most nodes are unresponsive, a missing report is no evidence of failure.
        return pass.node(instance)
                .map(node ->
                        node.health() == NodeHealth.ONLINE || !(node.cutOff() || pass.snapshot.massSuspicion(node)))
                .orElse(true);
    }

    /** Stops a draining instance: immediately if it has failed, otherwise when its grace period ends. */
    final void finishDraining(InstanceView instance) {
        Instant end = graceEnd(instance.desiredSince(), instance.drainGraceSeconds());
        if (instance.status() == InstanceStatus.FAILED || !end.isAfter(pass.now)) {
            String reason = instance.desiredReason() == null ? Reasons.SCALE_DOWN : instance.desiredReason();
            pass.leave(group.key(), instance, DesiredState.STOPPED, 0, reason);
        } else {
            pass.wake(end);
            leaving.add(instance);
        }
    }

    /**
     * The stop signal is sent after edges have had time to stop routing to the instance, and the kill after the grace
     * period.
     */
    private Instant graceEnd(Instant since, int graceSeconds) {
        return since.plus(pass.config.edgeDrainDelay()).plusSeconds(graceSeconds);
    }

    /** Drains an instance that may be serving, and stops any other. */
    final void leave(InstanceView instance, String reason) {
        switch (instance.status()) {
            case FAILED, STOPPED, ALLOCATED -> pass.leave(group.key(), instance, DesiredState.STOPPED, 0, reason);
            case BOOTING, READY, DRAINING -> {
                int grace = spec == null ? instance.drainGraceSeconds() : spec.stopGraceSeconds();
                pass.leave(group.key(), instance, DesiredState.DRAINING, grace, reason);
                pass.wake(graceEnd(pass.now, grace));
                leaving.add(instance);
            }
        }
    }

    final String goneReason() {
        return group.envDeleted() ? Reasons.ENV_DELETED : Reasons.SCALE_DOWN;
    }

    final void placed(String nodeId) {
        placedNodes.add(nodeId);
    }

    final Missing stalled() {
        return new Missing(
                Reasons.ROLLOUT_STALLED,
                "too many replacements failed; one attempt each "
                        + pass.config.stalledRetry().toSeconds() + " s until the release or the scale changes",
                true);
    }

    static Missing backoff(Instant until) {
        return new Missing(Reasons.RETRY_BACKOFF, "the next replacement is made at " + until, false);
    }

    /**
     * The reason for a gap.
     *
     * @param blocked whether progress requires intervention
     */
    record Missing(String reason, String detail, boolean blocked) {
        static Missing progress(String reason, String detail) {
            return new Missing(reason, detail, false);
        }

        static Missing of(Placement.Blocked blocked) {
            return new Missing(blocked.reason(), blocked.detail(), true);
        }
    }
}
