package dev.vt.scheduler.vm;

import dev.vt.scheduler.view.FreeAddresses;
import dev.vt.scheduler.view.LabelTerm;
import dev.vt.scheduler.view.NodeHealth;
import dev.vt.scheduler.view.NodeState;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.Policy;
import dev.vt.scheduler.view.PolicyRule;
import dev.vt.scheduler.view.PooledMemory;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.SchedulerConfig;
import dev.vt.scheduler.view.Strategy;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** Builds nodes, VMs and policies for tests, by hand or from a seed. */
final class Clusters {
    static final long GIB = 1L << 30;

    private Clusters() {}

    static NodeView node(String id, long memoryGib, Map<String, String> labels, NodeState state) {
        return new NodeView(
                id,
                id,
                state,
                NodeHealth.ONLINE,
                false,
                false,
                false,
                false,
                labels,
                "amd64",
                List.of(new NodeView.DriverView("sim", 0)),
                List.of(),
                new Resources(4000, memoryGib * GIB, 100 * GIB),
                Resources.NONE,
                0,
                0,
                new FreeAddresses("fd00::/80", List.of(new FreeAddresses.Range(1, 1000))),
                PooledMemory.UNSHARED,
                labels.getOrDefault("region", ""),
                false);
    }

    static NodeView node(String id, long memoryGib) {
        return node(id, memoryGib, Map.of(), NodeState.ACTIVE);
    }

    static VmPlanner planner(Strategy strategy, List<NodeView> nodes) {
        return new VmPlanner(nodes, List.of(), SchedulerConfig.DEFAULT, strategy);
    }

    static VmDemand vm(String id, long memoryGib, Policy policy, Map<String, String> labels) {
        return new VmDemand(
                id, id, labels, policy, new Resources(1000, memoryGib * GIB, GIB), null, List.of(), List.of(), null);
    }

    static Policy priority(int priority) {
        return new Policy("p" + priority, null, List.of(), 0, priority, true);
    }

    static Policy rule(PolicyRule.Effect effect, String vmLabel) {
        return new Policy(
                "rule",
                null,
                List.of(new PolicyRule(
                        effect,
                        PolicyRule.Scope.NODE,
                        PolicyRule.Target.VM_LABELS,
                        List.of(LabelTerm.parse(vmLabel)),
                        50)),
                0,
                500,
                true);
    }

    static List<NodeView> randomNodes(Random random) {
        return IntStream.range(0, 2 + random.nextInt(4))
                .mapToObj(i -> node(
                        "node_" + i,
                        4 + random.nextInt(12),
                        Map.of("zone", "z" + random.nextInt(3), "k", "v" + random.nextInt(2)),
                        NodeState.ACTIVE))
                .toList();
    }

    static List<VmDemand> randomVms(Random random) {
        List<Policy> policies = List.of(Policy.NONE, randomPolicy(random, "a"), randomPolicy(random, "b"));
        return IntStream.range(0, 2 + random.nextInt(8))
                .mapToObj(i -> vm(
                        "vm_" + i,
                        1 + random.nextInt(3),
                        policies.get(random.nextInt(3)),
                        Map.of("k", "v" + random.nextInt(3))))
                .toList();
    }

    private static Policy randomPolicy(Random random, String name) {
        List<PolicyRule> rules = IntStream.range(0, random.nextInt(3))
                .mapToObj(i -> new PolicyRule(
                        any(random, PolicyRule.Effect.values()),
                        any(random, PolicyRule.Scope.values()),
                        any(random, PolicyRule.Target.values()),
                        List.of(new LabelTerm("k", "v" + random.nextInt(2), random.nextInt(4) == 0)),
                        1 + random.nextInt(100)))
                .toList();
        return new Policy(name, any(random, Strategy.values()), rules, random.nextInt(3), 500, true);
    }

    private static <T> T any(Random random, T[] values) {
        return values[random.nextInt(values.length)];
    }
}
