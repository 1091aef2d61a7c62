package dev.vt.control.compute.relocation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.compute.vm.MovableVm;
import dev.vt.scheduler.view.FreeAddresses;
import dev.vt.scheduler.view.NodeHealth;
import dev.vt.scheduler.view.NodeState;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.Policy;
import dev.vt.scheduler.view.PooledMemory;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.SchedulerConfig;
import dev.vt.scheduler.view.Strategy;
import dev.vt.scheduler.vm.VmDemand;
import dev.vt.scheduler.vm.VmPlanner;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DrainPlannerTest {
    private static final long GIB = 1L << 30;
    private static final Instant NOW = Instant.parse("2026-01-01T01:00:00Z");
    private static final MovableVm.Obstacle NOT_LIVE = new MovableVm.Obstacle("live_migration_unsupported", "", "");

    private static NodeView node(String id, NodeState state, NodeHealth health, boolean forced) {
        return new NodeView(
                id,
                id,
                state,
                health,
                false,
                false,
                false,
                forced,
                Map.of(),
                "amd64",
                List.of(new NodeView.DriverView("sim", 0)),
                List.of(),
                new Resources(4000, 8 * GIB, 100 * GIB),
                Resources.NONE,
                0,
                0,
                new FreeAddresses("fd00::/80", List.of(new FreeAddresses.Range(1, 9))),
                PooledMemory.UNSHARED,
                "",
                false);
    }

    private static MovableVm vm(
            String id,
            long memoryGib,
            boolean running,
            MovableVm.@Nullable Obstacle obstacle,
            int... failedSecondsAgo) {
        Resources size = new Resources(1000, memoryGib * GIB, GIB);
        return new MovableVm(
                "node_a",
                false,
                running,
                new VmDemand(id, id, Map.of(), Policy.NONE, size, "sim", List.of(), List.of(), null),
                running ? size : new Resources(0, 0, GIB),
                null,
                null,
                obstacle,
                IntStream.of(failedSecondsAgo)
                        .mapToObj(ago -> new MovableVm.Migration("op_1", "node_b", NOW.minusSeconds(ago), true))
                        .toList());
    }

    private static List<String> plan(boolean forced, NodeHealth own, NodeHealth other, MovableVm... vms) {
        NodeView draining = node("node_a", NodeState.DRAINING, own, forced);
        VmPlanner planner = new VmPlanner(
                List.of(draining, node("node_b", NodeState.ACTIVE, other, false)),
                List.of(),
                SchedulerConfig.DEFAULT,
                Strategy.MOST_FREE);
        return DrainPlanner.plan(new DrainPlanner.Drain(draining, NOW.minusSeconds(600)), planner, List.of(vms), NOW)
                .stream()
                .map(DrainStatus.Workload::of)
                .map(each -> each.id() + " " + each.progress() + " "
                        + (each.reasonCode() == null ? each.targetNodeId() : each.reasonCode()))
                .toList();
    }

    private static List<String> plan(boolean forced, MovableVm... vms) {
        return plan(forced, NodeHealth.ONLINE, NodeHealth.ONLINE, vms);
    }

    @Test
    void movesTwoAtATimeAndPromisesMemoryOnce() {
        assertThat(plan(
                        false,
                        vm("a", 4, true, null),
                        vm("b", 4, true, null),
                        vm("c", 1, true, null),
                        vm("d", 16, false, null)))
                .containsExactly(
                        "a MOVING node_b", "b WAITING no_capacity_memory", "c MOVING node_b", "d WAITING queued");
    }

    @Test
    void stopsAVmThatCannotMoveOnlyIfForced() {
        assertThat(plan(false, vm("a", 1, true, NOT_LIVE))).containsExactly("a BLOCKED live_migration_unsupported");
        assertThat(plan(true, vm("a", 1, true, NOT_LIVE))).containsExactly("a STOPPING live_migration_unsupported");
    }

    @Test
    void aForcedDrainStopsNothingBecauseANodeIsSilent() {
        assertThat(plan(true, NodeHealth.ONLINE, NodeHealth.SUSPECT, vm("a", 1, true, null)))
                .containsExactly("a WAITING no_nodes_active");
        assertThat(plan(true, NodeHealth.OFFLINE, NodeHealth.ONLINE, vm("a", 1, true, NOT_LIVE)))
                .containsExactly("a WAITING node_not_online");
    }

    @Test
    void triesThreeTimesWithAPause() {
        assertThat(plan(false, vm("a", 1, true, null, 5))).containsExactly("a WAITING retry_backoff");
        assertThat(plan(false, vm("a", 1, true, null, 20, 40, 700))).containsExactly("a MOVING node_b");
        assertThat(plan(false, vm("a", 1, true, null, 20, 40, 60))).containsExactly("a BLOCKED migration_failed");
    }
}
