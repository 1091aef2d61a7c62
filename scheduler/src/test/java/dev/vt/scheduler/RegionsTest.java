package dev.vt.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.RegionCounts;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.InstanceStatus;
import dev.vt.scheduler.view.LabelTerm;
import dev.vt.scheduler.view.NodeHealth;
import dev.vt.scheduler.view.NodeState;
import dev.vt.scheduler.view.PlacementRules;
import dev.vt.scheduler.view.Reasons;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RegionsTest {
    private final World world = new World();
    private final World.Group web = world.group("env_1", "web");

    RegionsTest() {
        for (String id : List.of("fra_1", "fra_2", "iad_1", "sin_1")) {
            String region = id.substring(0, 3);
            world.roomyFor(id, 1000).labels(Map.of("region", region)).region = region;
        }
    }

    private void deploy(Map<String, Integer> counts, String... fallback) {
        web.regions = new RegionCounts(counts, List.of(fallback));
        web.scale(web.regions.total());
        world.converge();
    }

    private List<String> regions() {
        return world.running(web).stream()
                .map(instance -> instance.node.substring(0, 3))
                .sorted()
                .toList();
    }

    private void nodesOf(String region, Consumer<World.Node> change) {
        world.nodes.values().stream().filter(node -> node.region.equals(region)).forEach(change);
    }

    private void cutOff(String region, boolean silent) {
        nodesOf(region, node -> {
            node.cutOff = silent;
            node.health = silent ? NodeHealth.SUSPECT : NodeHealth.ONLINE;
        });
    }

    /** Converges, and returns the lowest number of ready instances on the way. */
    private long fewestReady() {
        long fewest = Long.MAX_VALUE;
        for (int i = 0; i < 20; i++) {
            world.pass();
            fewest = Math.min(
                    fewest,
                    world.running(web).stream()
                            .filter(instance -> instance.status == InstanceStatus.READY)
                            .count());
            world.obey();
            world.advance(Duration.ofSeconds(1));
        }
        return fewest;
    }

    @Test
    void scalingKeepsTheProportions() {
        deploy(Map.of("fra", 2, "iad", 1));
        assertThat(regions()).containsExactly("fra", "fra", "iad");
        world.scale(web, 6);
        world.converge();
        assertThat(regions()).containsExactly("fra", "fra", "fra", "fra", "iad", "iad");
        assertThat(world.plan().gaps()).isEmpty();
    }

    @Test
    void anUnreachableRegionIsLeftAloneAndItsCopiesDrainAfterItReturns() {
        deploy(Map.of("fra", 2, "iad", 1), "iad", "sin");
        List<World.Instance> original = world.running(web);
        cutOff("fra", true);
        world.advance(Duration.ofMinutes(5));
        world.converge();
        assertThat(regions()).containsExactly("fra", "fra", "iad", "iad", "iad");
        assertThat(world.plan().gaps())
                .singleElement()
                .matches(gap -> gap.reason().equals(Reasons.REGION_UNREACHABLE) && !gap.blocked());
        assertThat(new Planner().displacements(world.snapshot(), world.config, world.now))
                .containsExactly(new Displacement(web.key, "fra", "iad", 2, 2));
        cutOff("fra", false);
        world.converge();
        assertThat(world.running(web)).isEqualTo(original);
    }

    @Test
    void copiesStayUntilTheReturnedRegionIsReady() {
        deploy(Map.of("iad", 1), "sin");
        cutOff("iad", true);
        world.converge();
        cutOff("iad", false);
        world.report(world.running(web).getFirst(), InstanceStatus.FAILED, "host_rebooted");
        assertThat(fewestReady()).isEqualTo(1);
        assertThat(regions()).containsExactly("iad");
    }

    @Test
    void nothingLeavesItsRegionWithoutAFallback() {
        deploy(Map.of("fra", 1, "iad", 1));
        cutOff("iad", true);
        world.converge();
        assertThat(regions()).containsExactly("fra", "iad");
        assertThat(world.plan().gaps())
                .singleElement()
                .matches(gap -> gap.reason().equals(Reasons.REGION_UNREACHABLE) && gap.blocked());
        cutOff("iad", false);
        nodesOf("iad", node -> node.health = NodeHealth.OFFLINE);
        world.converge();
        assertThat(regions()).containsExactly("fra");
        assertThat(world.plan().gaps())
                .extracting(Gap::detail)
                .containsExactly("no node in region iad is active and online");
    }

    @Test
    void copiesSpillIntoTheNextFallbackAndStayThere() {
        web.memory(400);
        deploy(Map.of("fra", 3), "iad", "sin");
        cutOff("fra", true);
        world.converge();
        assertThat(regions()).containsExactly("fra", "fra", "fra", "iad", "iad", "sin");
        world.roomyFor("iad_2", 1000).region = "iad";
        assertThat(world.plan().actions()).isEmpty();
    }

    @Test
    void aDeployDuringAnOutageReachesTheRegionAfterItReturns() {
        deploy(Map.of("fra", 1, "iad", 1), "fra");
        cutOff("iad", true);
        world.release(web, "v2");
        world.converge();
        assertThat(world.running(web))
                .extracting(instance -> instance.node.substring(0, 3) + instance.hash)
                .containsExactlyInAnyOrder("frav2", "frav2", "iadv1");
        cutOff("iad", false);
        assertThat(fewestReady()).isGreaterThanOrEqualTo(2);
        assertThat(world.running(web))
                .extracting(instance -> instance.node.substring(0, 3) + instance.hash)
                .containsExactlyInAnyOrder("frav2", "iadv2");
    }

    @Test
    void aDrainedRegionKeepsServingUntilItsFallbackIsReady() {
        deploy(Map.of("fra", 2), "sin");
        nodesOf("fra", node -> node.state = NodeState.DRAINING);
        assertThat(fewestReady()).isEqualTo(2);
        assertThat(regions()).containsExactly("sin", "sin");
    }

    @Test
    void changingTheRegionsLosesNoCapacity() {
        deploy(Map.of("fra", 3));
        web.regions = new RegionCounts(Map.of("fra", 1, "iad", 2), List.of());
        world.release(web, "v2");
        assertThat(fewestReady()).isEqualTo(3);
        assertThat(regions()).containsExactly("fra", "iad", "iad");
        assertThat(world.running(web)).allMatch(instance -> instance.hash.equals("v2"));
    }

    @Test
    void aProcessWithoutRegionsStartsInTheDefaultRegionAndStaysThere() {
        web.scale(3);
        world.converge();
        assertThat(regions()).containsExactly("fra", "fra", "fra");
        nodesOf("fra", node -> node.health = NodeHealth.OFFLINE);
        world.converge();
        assertThat(regions()).isEmpty();
    }

    @Test
    void aLabelRuleChoosesTheRegionAndRemovingItMovesNothing() {
        web.placement =
                new PlacementRules(List.of(LabelTerm.parse("region=sin")), List.of(), List.of(), List.of(), "zone");
        world.converge();
        web.placement = PlacementRules.NONE;
        world.release(web, "v2");
        world.converge();
        assertThat(regions()).containsExactly("sin");
    }

    @Test
    void aTaskRunsInTheLargestRegionOrElseInAFallback() {
        deploy(Map.of("iad", 2), "sin");
        assertThat(taskNode()).isEqualTo("iad_1");
        cutOff("iad", true);
        assertThat(taskNode()).isEqualTo("sin_1");
    }

    private String taskNode() {
        GroupView group = world.groupViews().getFirst();
        Placement placement = new Planner()
                .placeTask(world.snapshot(), world.config, world.now, group, Objects.requireNonNull(group.spec()));
        return ((Placement.Placed) placement).nodeId();
    }
}
