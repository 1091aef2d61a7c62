package dev.vt.control.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.storage.volume.HomeNodePlanner.Candidate;
import dev.vt.control.storage.volume.HomeNodePlanner.Choice;
import dev.vt.control.storage.volume.HomeNodePlanner.Limits;
import dev.vt.control.storage.volume.HomeNodePlanner.Pool;
import dev.vt.control.storage.volume.HomeNodePlanner.Wanted;
import dev.vt.kernel.ErrorCode;
import dev.vt.scheduler.view.LabelTerm;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HomeNodePlannerTest {
    private static final long GIB = 1L << 30;
    private static final Limits LIMITS = new Limits(100, 10);

    private static Pool pool(long allocatedGib, @Nullable Long freeGib) {
        return new Pool(
                "default",
                100 * GIB,
                allocatedGib * GIB,
                freeGib == null ? null : freeGib * GIB,
                false,
                7,
                false,
                true);
    }

    private static Candidate node(String id, Pool... pools) {
        return new Candidate(
                id, true, id.replace("node", "region"), "amd64", Map.of("zone", id), 8 * GIB, List.of(pools));
    }

    private static Choice choose(Wanted wanted, Candidate... nodes) {
        return HomeNodePlanner.choose(List.of(nodes), wanted, LIMITS);
    }

    private static String home(Choice choice) {
        return switch (choice) {
            case Choice.Home(String nodeId, Pool pool) -> nodeId;
            case Choice.None(var problem) -> problem.code().code();
        };
    }

    @Test
    void mostFreePoolSpaceThenTheNodeId() {
        Wanted ten = Wanted.anywhere(10 * GIB);
        assertThat(home(choose(ten, node("node_b", pool(20, null)), node("node_a", pool(30, null)))))
                .isEqualTo("node_b");
        assertThat(home(choose(ten, node("node_b", pool(20, null)), node("node_a", pool(20, null)))))
                .isEqualTo("node_a");
    }

    @Test
    void theSumOfSizesStaysWithinTheCapacityTimesOvercommit() {
        Candidate full = node("node_a", pool(95, null));
        assertThat(home(choose(Wanted.anywhere(10 * GIB), full))).isEqualTo("pool_low_space");
        assertThat(home(HomeNodePlanner.choose(List.of(full), Wanted.anywhere(10 * GIB), new Limits(150, 10))))
                .isEqualTo("node_a");
    }

    @Test
    void aPoolWithLittleFreeSpaceTakesNothing() {
        assertThat(home(choose(Wanted.anywhere(GIB), node("node_a", pool(0, 9L)))))
                .isEqualTo("pool_low_space");
        assertThat(home(choose(Wanted.anywhere(GIB), node("node_a", pool(0, 10L)))))
                .isEqualTo("node_a");
    }

    @Test
    void aDegradedPoolAndANodeThatTakesNoWorkAreNoHome() {
        Pool degraded = new Pool("default", 100 * GIB, 0, null, true, 0, false, true);
        Candidate silent = new Candidate("node_b", false, "", "amd64", Map.of(), 8 * GIB, List.of(pool(0, null)));
        assertThat(home(choose(Wanted.anywhere(GIB), node("node_a", degraded), silent, node("node_c"))))
                .isEqualTo(ErrorCode.NODE_NOT_ELIGIBLE.code());
    }

    @Test
    void theProcessMustBeAbleToRunThere() {
        Candidate a = node("node_a", pool(0, null));
        Candidate b = node("node_b", pool(50, null));
        assertThat(home(choose(new Wanted(GIB, null, List.of(), 0, List.of(LabelTerm.parse("zone=node_b"))), a, b)))
                .isEqualTo("node_b");
        assertThat(home(choose(new Wanted(GIB, "node_b", List.of(), 0, List.of()), a, b)))
                .isEqualTo("node_b");
        assertThat(home(choose(new Wanted(GIB, null, List.of("arm64"), 0, List.of()), a, b)))
                .isEqualTo("node_not_eligible");
        assertThat(home(choose(new Wanted(GIB, null, List.of(), 16 * GIB, List.of()), a, b)))
                .isEqualTo("node_not_eligible");
    }

    @Test
    void earlierPlacementsInABatchReduceFreeSpace() {
        Candidate a = node("node_a", pool(0, null));
        Candidate later = a.with(pool(0, null), 60 * GIB);
        assertThat(home(choose(Wanted.anywhere(50 * GIB), later, node("node_b", pool(40, null)))))
                .isEqualTo("node_b");
    }

    @Test
    void aVolumeLeavesItsRegionOnlyForANamedNode() {
        Candidate a = node("node_a", pool(0, null));
        Candidate b = node("node_b", pool(40, null));
        assertThat(home(choose(Wanted.anywhere(GIB).within(Set.of("region_b")), a, b)))
                .isEqualTo("node_b");
        assertThat(home(choose(Wanted.anywhere(GIB).within(Set.of("region_b")), a)))
                .isEqualTo("node_not_eligible");
        assertThat(home(choose(new Wanted(GIB, "node_a", List.of(), 0, List.of()).within(Set.of("region_b")), a, b)))
                .isEqualTo("node_a");
    }
}
