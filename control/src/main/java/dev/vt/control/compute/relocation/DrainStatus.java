package dev.vt.control.compute.relocation;

import dev.vt.control.compute.placement.InstancePlacements;
import dev.vt.control.compute.vm.MovableVm;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.Reasons;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The workloads that are still on a draining node. */
record DrainStatus(
        String nodeId,
        @Doc("If false, the list is empty.") boolean draining,

        @Doc("Whether instances with volumes and VMs that cannot move are stopped.")
        boolean forced,

        List<Workload> workloads) {
    enum Kind {
        INSTANCE,
        VM,
        TEMPLATE
    }

    enum Progress {
        MOVING,
        STOPPING,
        WAITING,
        BLOCKED
    }

    /** One workload on the node. */
    @Ref("DrainWorkload")
    record Workload(
            Kind kind,
            String id,

            @Doc("The name of a VM or template, or the process type of an instance.")
            String name,

            @Doc("False if only its disk is on the node.") boolean running,
            @Doc("Only blocked requires intervention.") Progress progress,
            @Nullable String targetNodeId,
            @Nullable String reasonCode,
            @Nullable String detail,
            @Nullable String fix) {
        static Workload of(DrainPlanner.Step step) {
            return switch (step) {
                case DrainPlanner.Start(MovableVm vm, String nodeId) ->
                    of(vm, Progress.MOVING, nodeId, null, null, null);
                case DrainPlanner.Moving(MovableVm vm, String nodeId) ->
                    of(vm, Progress.MOVING, nodeId, null, null, null);
                case DrainPlanner.Stop(MovableVm vm, MovableVm.Obstacle why) ->
                    of(vm, Progress.STOPPING, null, why.reason(), why.detail(), null);
                case DrainPlanner.Waiting(MovableVm vm, String reason, String detail) ->
                    of(vm, Progress.WAITING, null, reason, detail, null);
                case DrainPlanner.Blocked(MovableVm vm, MovableVm.Obstacle why) ->
                    of(vm, Progress.BLOCKED, null, why.reason(), why.detail(), why.fix());
            };
        }

        private static Workload of(
                MovableVm vm,
                Progress progress,
                @Nullable String target,
                @Nullable String reason,
                @Nullable String detail,
                @Nullable String fix) {
            return new Workload(
                    vm.isTemplate() ? Kind.TEMPLATE : Kind.VM,
                    vm.id(),
                    vm.name(),
                    vm.running(),
                    progress,
                    target,
                    reason,
                    detail,
                    fix);
        }

        /** @param unsettled whether some node is suspect, so that a target may appear without intervention */
        static Workload of(InstancePlacements.Remaining instance, boolean unsettled) {
            String id = instance.instanceId();
            String process = instance.group().processType();
            Placement.Blocked why = instance.blocked();
            if (why == null) {
                return new Workload(Kind.INSTANCE, id, process, true, Progress.MOVING, null, null, null, null);
            }
            boolean stateful = why.reason().equals(Reasons.DRAIN_BLOCKED_STATEFUL);
            return new Workload(
                    Kind.INSTANCE,
                    id,
                    process,
                    true,
                    unsettled && !stateful ? Progress.WAITING : Progress.BLOCKED,
                    null,
                    why.reason(),
                    why.detail(),
                    stateful
                            ? "drain with --force to stop it, or move its volumes: vt volumes move VOLUME --to NODE"
                            : "vt placement explain instance/" + id);
        }
    }
}
