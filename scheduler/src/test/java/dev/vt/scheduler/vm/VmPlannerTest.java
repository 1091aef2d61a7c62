package dev.vt.scheduler.vm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.scheduler.placement.Explanation;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.NodeState;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.PlacementRules.Exclusion;
import dev.vt.scheduler.view.Policy;
import dev.vt.scheduler.view.PolicyRule;
import dev.vt.scheduler.view.Resident;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.SchedulerConfig;
import dev.vt.scheduler.view.Strategy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VmPlannerTest {
    private static final Map<String, String> DB = Map.of("role", "db");
    private static final List<NodeView> TWO = List.of(Clusters.node("node_a", 16), Clusters.node("node_b", 8));

    private record Located(VmDemand vm, NodeView node) {}

    private static String nodeOf(Placement placement) {
        return placement instanceof Placement.Placed placed
                ? placed.nodeId()
                : ((Placement.Blocked) placement).reason();
    }

    private static VmPlanner with(VmPlanner planner, VmDemand vm, String nodeId) {
        return planner.with(vm, nodeId, vm.resources());
    }

    @Test
    void agreesWithBruteForceOnRandomClusters() {
        int blocked = 0;
        int placed = 0;
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            List<NodeView> nodes = Clusters.randomNodes(random);
            VmPlanner planner = Clusters.planner(Strategy.MOST_FREE, nodes);
            List<Located> located = new ArrayList<>();
            for (VmDemand vm : Clusters.randomVms(random)) {
                Explanation found = planner.explain(vm, Set.of());
                Map<String, Long> scores = found.nodes().stream()
                        .flatMap(verdict ->
                                verdict instanceof Explanation.Scored scored ? Stream.of(scored) : Stream.empty())
                        .collect(Collectors.toMap(
                                Explanation.Scored::nodeId,
                                scored -> scored.score().total()));
                Set<String> allowed = nodes.stream()
                        .filter(node -> allowed(vm, node, nodes, located))
                        .map(NodeView::id)
                        .collect(Collectors.toSet());
                assertThat(scores.keySet()).as("seed %d, %s", seed, vm).isEqualTo(allowed);
                if (found.decision() instanceof Placement.Placed choice) {
                    assertThat(scores.get(choice.nodeId()))
                            .as("seed %d", seed)
                            .isEqualTo(Collections.max(scores.values()));
                    located.add(new Located(
                            vm,
                            nodes.stream()
                                    .filter(node -> node.id().equals(choice.nodeId()))
                                    .findFirst()
                                    .orElseThrow()));
                    planner = with(planner, vm, choice.nodeId());
                    placed++;
                } else {
                    assertThat(allowed).as("seed %d", seed).isEmpty();
                    blocked++;
                }
            }
        }
        assertThat(List.of(blocked, placed)).allMatch(count -> count > 500);
    }

    /** The hard rules, checked pair by pair. */
    private static boolean allowed(VmDemand vm, NodeView node, List<NodeView> nodes, List<Located> others) {
        List<VmDemand> here = others.stream()
                .filter(other -> other.node.equals(node))
                .map(Located::vm)
                .toList();
        long memory = here.stream()
                        .mapToLong(other -> other.resources().memoryBytes())
                        .sum()
                + vm.resources().memoryBytes();
        long samePolicy = here.stream()
                .filter(other -> other.policy().equals(vm.policy()))
                .count();
        boolean repelled = others.stream()
                .anyMatch(other -> other.vm.policy().rules().stream()
                        .anyMatch(rule -> rule.effect() == PolicyRule.Effect.FORBID
                                && rule.on() == PolicyRule.Target.VM_LABELS
                                && rule.selects(vm.labels())
                                && near(rule, node, other.node)));
        return memory <= SchedulerConfig.DEFAULT.allocatable(node.physical()).memoryBytes()
                && (vm.policy().maxPerNode() == 0 || samePolicy < vm.policy().maxPerNode())
                && !repelled
                && vm.policy().rules().stream().allMatch(rule -> holds(rule, vm, node, nodes, others));
    }

    private static boolean holds(
            PolicyRule rule, VmDemand vm, NodeView node, List<NodeView> nodes, List<Located> others) {
        boolean onVms = rule.on() == PolicyRule.Target.VM_LABELS;
        List<NodeView> selected = onVms
                ? others.stream()
                        .filter(other -> rule.selects(other.vm.labels()))
                        .map(Located::node)
                        .toList()
                : nodes.stream().filter(other -> rule.selects(other.labels())).toList();
        boolean matches = selected.stream().anyMatch(other -> near(rule, node, other));
        return switch (rule.effect()) {
            case REQUIRE -> matches || (onVms && selected.isEmpty() && rule.selects(vm.labels()));
            case FORBID -> !matches;
            case PREFER, AVOID -> true;
        };
    }

    private static boolean near(PolicyRule rule, NodeView one, NodeView other) {
        return rule.scope() == PolicyRule.Scope.NODE
                ? one.equals(other)
                : Objects.equals(one.labels().get("zone"), other.labels().get("zone"));
    }

    @Test
    void theStrategyDecidesBetweenAUsedAndAnEmptyNode() {
        Map<Strategy, String> chosen = new EnumMap<>(Strategy.class);
        List<NodeView> nodes =
                List.of(Clusters.node("node_a", 64), Clusters.node("node_b", 4), Clusters.node("node_c", 8));
        for (Strategy strategy : Strategy.values()) {
            VmPlanner planner =
                    with(Clusters.planner(strategy, nodes), Clusters.vm("first", 1, Policy.NONE, Map.of()), "node_a");
            chosen.put(strategy, nodeOf(planner.place(Clusters.vm("second", 2, Policy.NONE, Map.of()))));
        }
        assertThat(chosen)
                .isEqualTo(Map.of(Strategy.MOST_FREE, "node_a", Strategy.BINPACK, "node_b", Strategy.SPREAD, "node_c"));
    }

    @Test
    void avoidAlsoRepelsTheVmThatItSelects() {
        VmDemand db = Clusters.vm("db", 1, Policy.NONE, DB);
        VmPlanner empty =
                Clusters.planner(Strategy.MOST_FREE, List.of(Clusters.node("node_a", 64), Clusters.node("node_b", 8)));
        assertThat(nodeOf(with(empty, Clusters.vm("web", 1, Policy.NONE, Map.of()), "node_a")
                        .place(db)))
                .isEqualTo("node_a");
        VmDemand shy = Clusters.vm("web", 1, Clusters.rule(PolicyRule.Effect.AVOID, "role=db"), Map.of());
        assertThat(nodeOf(with(empty, shy, "node_a").place(db))).isEqualTo("node_b");
    }

    @Test
    void aStoppedVmMakesItsNodeTheLastChoiceAndIsCheckedWhenItStarts() {
        Policy apart = Clusters.rule(PolicyRule.Effect.FORBID, "role=db");
        VmPlanner planner = new VmPlanner(
                TWO,
                List.of(
                        new Resident("one", "one", "node_a", DB, apart, false),
                        new Resident("two", "two", "node_a", DB, apart, false)),
                SchedulerConfig.DEFAULT,
                Strategy.MOST_FREE);
        VmDemand newcomer = Clusters.vm("new", 1, apart, DB);
        assertThat(nodeOf(planner.place(newcomer))).isEqualTo("node_b");
        VmPlanner crowded = with(planner, Clusters.vm("three", 1, apart, DB), "node_b");
        assertThat(nodeOf(crowded.place(newcomer))).isEqualTo("node_a");
        assertThat(with(crowded, newcomer, "node_a").place(Clusters.vm("last", 1, apart, DB)))
                .isEqualTo(new Placement.Blocked(
                        "policy_violated",
                        "no candidate satisfies policy rule (forbid vm_labels role=db): "
                                + "VM new is on the node; VM three is on the node"));
        VmDemand one = Clusters.vm("one", 1, apart, DB).onlyOn("node_a");
        assertThat(nodeOf(planner.place(one))).isEqualTo("node_a");
        assertThat(nodeOf(with(planner, one, "node_a")
                        .place(Clusters.vm("two", 1, apart, DB).onlyOn("node_a"))))
                .isEqualTo("policy_violated");
    }

    @Test
    void aStoppedVmDoesNotCountTowardsTheLimitPerNode() {
        Policy single = new Policy("single", null, List.of(), 1, 500, true);
        VmPlanner planner = new VmPlanner(
                TWO,
                List.of(new Resident("copy", "VM copy", "node_a", DB, single, false)),
                SchedulerConfig.DEFAULT,
                Strategy.MOST_FREE);
        VmDemand db = Clusters.vm("db", 1, single, DB);

        assertThat(nodeOf(planner.place(db))).isEqualTo("node_b");
        assertThat(nodeOf(planner.place(db.onlyOn("node_a")))).isEqualTo("node_a");
        assertThat(with(planner, db, "node_a")
                        .place(Clusters.vm("copy", 1, single, DB).onlyOn("node_a"))
                        .toString())
                .contains("the node already has VM db");
    }

    @Test
    void vmsThatRequireEachOtherLeaveADrainingNodeTogether() {
        Policy together = Clusters.rule(PolicyRule.Effect.REQUIRE, "role=db");
        VmDemand one = Clusters.vm("one", 1, together, DB);
        VmDemand two = Clusters.vm("two", 1, together, DB);
        List<NodeView> nodes = List.of(
                Clusters.node("node_a", 8, Map.of(), NodeState.DRAINING),
                Clusters.node("node_b", 8),
                Clusters.node("node_c", 8));
        VmPlanner planner = with(with(Clusters.planner(Strategy.MOST_FREE, nodes), one, "node_a"), two, "node_a");
        assertThat(nodeOf(planner.place(one))).isEqualTo("node_b");
        assertThat(nodeOf(with(planner, one, "node_b").place(two))).isEqualTo("node_b");
    }

    @Test
    void skipsANodeThatCannotStoreTheDataDisks() {
        VmDemand vm = new VmDemand(
                "db",
                "db",
                DB,
                Policy.NONE,
                Resources.NONE,
                null,
                List.of(),
                List.of(),
                null,
                Map.of("node_a", new Exclusion("pool_unavailable", "the pool is full")));
        Explanation found = Clusters.planner(Strategy.MOST_FREE, TWO).explain(vm, Set.of());
        assertThat(nodeOf(found.decision())).isEqualTo("node_b");
        assertThat(found.of("node_a"))
                .contains(new Explanation.Rejected("node_a", "pool_unavailable", "the pool is full"));
    }

    @Test
    void preemptsTheFewestVmsOfLowerPriority() {
        List<Preemption.Candidate> running = List.of(
                candidate("a1", "node_a", 2, 100),
                candidate("a2", "node_a", 2, 100),
                candidate("a3", "node_a", 2, 100),
                candidate("b1", "node_b", 2, 100),
                candidate("b2", "node_b", 4, 400));
        VmPlanner planner =
                Clusters.planner(Strategy.MOST_FREE, List.of(Clusters.node("node_a", 8), Clusters.node("node_b", 8)));
        for (Preemption.Candidate each : running) {
            planner = planner.with(Clusters.vm(each.id(), 1, Policy.NONE, Map.of()), each.nodeId(), each.reserved());
        }
        assertThat(victims(planner, 900, running)).contains(List.of("b2"));
        assertThat(victims(planner, 400, running)).as("never an equal priority").contains(List.of("a1", "a2"));
        assertThat(victims(planner, 100, running)).isEmpty();
        Preemption.Candidate stopping =
                new Preemption.Candidate("b2", "node_b", running.getLast().reserved(), 400, true);
        assertThat(victims(planner, 900, List.of(running.getFirst(), running.get(1), stopping)))
                .as("enough is being freed")
                .contains(List.of());
    }

    private static Preemption.Candidate candidate(String id, String nodeId, long memoryGib, int priority) {
        return new Preemption.Candidate(id, nodeId, new Resources(1000, memoryGib * Clusters.GIB, 0), priority, false);
    }

    private static Optional<List<String>> victims(
            VmPlanner planner, int priority, List<Preemption.Candidate> candidates) {
        return Preemption.victims(planner, Clusters.vm("new", 5, Clusters.priority(priority), Map.of()), candidates)
                .map(victims -> victims.stream().map(Preemption.Candidate::id).toList());
    }

    @Test
    void aVmLeavesItsRegionOnlyForANamedNode() {
        List<NodeView> nodes = List.of(
                Clusters.node("node_a", 64, Map.of("region", "fra"), NodeState.ACTIVE),
                Clusters.node("node_b", 8, Map.of("region", "iad"), NodeState.DRAINING),
                Clusters.node("node_c", 128, Map.of("region", "sin"), NodeState.ACTIVE));
        VmPlanner planner =
                new VmPlanner(nodes, List.of(), SchedulerConfig.DEFAULT, Strategy.MOST_FREE, Map.of("old", "iad"));
        VmDemand old = Clusters.vm("old", 1, Policy.NONE, Map.of());

        assertThat(planner.place(old))
                .isEqualTo(new Placement.Blocked("no_nodes_active", "no node in region iad is active and online"));
        assertThat(planner.place(old.onlyOn("node_c"))).isInstanceOf(Placement.Placed.class);
        assertThat(planner.place(Clusters.vm("new", 1, Policy.NONE, Map.of())))
                .extracting("nodeId")
                .isEqualTo("node_a");
    }
}
