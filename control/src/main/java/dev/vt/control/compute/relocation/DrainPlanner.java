package dev.vt.control.compute.relocation;

import dev.vt.control.compute.vm.MovableVm;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.NodeHealth;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.vm.VmPlanner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides what happens to each VM on a draining node. Pure. */
final class DrainPlanner {
    private static final int MAX_CONCURRENT = 2;
    private static final int MAX_ATTEMPTS = 3;
    private static final Duration RETRY_AFTER = Duration.ofSeconds(15);

    private DrainPlanner() {}

    /** The next step for one VM. */
    sealed interface Step {
        MovableVm vm();
    }

    record Start(MovableVm vm, String nodeId) implements Step {}

    record Moving(MovableVm vm, String nodeId) implements Step {}

    /** It cannot move and the drain is forced. Once it is stopped, it may move without its memory. */
    record Stop(MovableVm vm, MovableVm.Obstacle obstacle) implements Step {}

    /** It will move without intervention. */
    record Waiting(MovableVm vm, String reason, String detail) implements Step {}

    record Blocked(MovableVm vm, MovableVm.Obstacle obstacle) implements Step {}

    /** @param since when the node last changed; migrations that failed earlier do not count */
    record Drain(NodeView node, Instant since) {}

    /** Returns a step for each VM on the node. Running VMs come first, by priority and then by size. */
    static List<Step> plan(Drain drain, VmPlanner planner, List<MovableVm> all, Instant now) {
        List<MovableVm> vms = all.stream()
                .filter(vm -> vm.nodeId().equals(drain.node().id()))
                .sorted(Comparator.comparing((MovableVm vm) -> !vm.running())
                        .thenComparingInt(vm -> -vm.demand().policy().priority())
                        .thenComparingLong(vm -> -vm.demand().resources().memoryBytes())
                        .thenComparing(MovableVm::id))
                .toList();
        long moving = vms.stream().filter(vm -> vm.movingTo() != null).count();
        VmPlanner state = planner;
        List<Step> steps = new ArrayList<>();
        for (MovableVm vm : vms) {
            Step step = step(drain, state, vm, now);
            if (step instanceof Start start) {
                state = state.with(vm.demand(), start.nodeId(), vm.reserved());
                step = moving++ < MAX_CONCURRENT ? start : new Waiting(vm, "queued", "other VMs are moving first");
            }
            steps.add(step);
        }
        boolean unsettled = steps.stream().anyMatch(step -> step instanceof Start || step instanceof Moving)
                || planner.nodes().stream().anyMatch(node -> node.health() == NodeHealth.SUSPECT);
        return steps.stream().map(step -> conclude(drain, step, unsettled)).toList();
    }

    private static Step step(Drain drain, VmPlanner state, MovableVm vm, Instant now) {
        String movingTo = vm.movingTo();
        if (movingTo != null) {
            return new Moving(vm, movingTo);
        }
        NodeHealth health = drain.node().health();
        if (health == NodeHealth.SUSPECT || health == NodeHealth.OFFLINE) {
            return new Waiting(vm, "node_not_online", "its node is not responding");
        }
        String busy = vm.busy();
        if (busy != null) {
            return new Waiting(vm, "vm_busy", busy);
        }
        MovableVm.Obstacle obstacle = vm.obstacle();
        if (obstacle != null) {
            return new Blocked(vm, obstacle);
        }
        List<MovableVm.Migration> failed = vm.migrations().stream()
                .takeWhile(migration -> migration.failed() && migration.at().isAfter(drain.since()))
                .toList();
        // A forced drain gives a VM that it has stopped as many attempts again.
        if (failed.size() >= (vm.running() || !drain.node().drainForced() ? MAX_ATTEMPTS : 2 * MAX_ATTEMPTS)) {
            return new Blocked(
                    vm,
                    new MovableVm.Obstacle(
                            "migration_failed",
                            failed.size() + " migrations failed",
                            "vt vms operations describe " + failed.getFirst().operationId()));
        }
        if (!failed.isEmpty() && now.isBefore(failed.getFirst().at().plus(RETRY_AFTER))) {
            return new Waiting(
                    vm,
                    "retry_backoff",
                    "migration " + failed.getFirst().operationId() + " failed and will be retried");
        }
        return switch (place(
                state, vm, failed.stream().map(MovableVm.Migration::nodeId).collect(Collectors.toSet()))) {
            case Placement.Placed placed -> new Start(vm, placed.nodeId());
            case Placement.Blocked(String reason, String detail) ->
                new Blocked(vm, new MovableVm.Obstacle(reason, detail, "vt placement explain vm/" + vm.name()));
        };
    }

    /** A stopped VM goes where it could also start, or else wherever its disk fits. */
    private static Placement place(VmPlanner state, MovableVm vm, Set<String> avoid) {
        Placement found = state.explain(vm.demand(), avoid).decision();
        return vm.running() || found instanceof Placement.Placed
                ? found
                : state.explain(vm.demand().needing(vm.reserved()), avoid).decision();
    }

    /** The lack of a target is final only once no other move or suspect node can change it. */
    private static Step conclude(Drain drain, Step step, boolean unsettled) {
        if (!(step instanceof Blocked(MovableVm vm, MovableVm.Obstacle obstacle))) {
            return step;
        }
        if (unsettled && vm.obstacle() == null) {
            return new Waiting(vm, obstacle.reason(), obstacle.detail());
        }
        return drain.node().drainForced() && vm.running() ? new Stop(vm, obstacle) : step;
    }
}
