package dev.vt.scheduler.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.scheduler.view.FreeAddresses;
import dev.vt.scheduler.view.LabelTerm;
import dev.vt.scheduler.view.NodeHealth;
import dev.vt.scheduler.view.NodeState;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.PooledMemory;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.SchedulerConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FeasibilityTest {
    private static final long MIB = 1L << 20;
    private static final NodeView SMALL = node(NodeState.ACTIVE, "amd64", "a", 2_000);

    /** Full and offline: neither matters. */
    private static NodeView node(NodeState state, String arch, String zone, long memoryMib) {
        return node(state, arch, zone, memoryMib, "qemu");
    }

    private static NodeView node(NodeState state, String arch, String zone, long memoryMib, String driver) {
        Resources physical = new Resources(2_000, memoryMib * MIB, 10_000 * MIB);
        return new NodeView(
                "node_" + zone,
                "node_" + zone,
                state,
                NodeHealth.OFFLINE,
                false,
                false,
                false,
                false,
                Map.of("zone", zone),
                arch,
                List.of(new NodeView.DriverView(driver, 0)),
                List.of(),
                physical,
                physical,
                1,
                0,
                FreeAddresses.NONE,
                PooledMemory.UNSHARED,
                "",
                false);
    }

    private static Feasibility.Demand demand(String arch, long memoryMib, long diskMib, String... require) {
        return new Feasibility.Demand(
                "web",
                List.of(arch),
                Stream.of(require).map(LabelTerm::parse).toList(),
                new Resources(64_000, memoryMib * MIB, diskMib * MIB));
    }

    private static Optional<String> cause(Feasibility.Demand demand, NodeView... nodes) {
        return Feasibility.check(demand, List.of(nodes), SchedulerConfig.DEFAULT)
                .map(Feasibility.Obstacle::cause);
    }

    @Test
    void aClusterWithoutNodesAcceptsEverything() {
        assertThat(cause(demand("arm64", 1_000_000, 1))).isEmpty();
        assertThat(cause(demand("arm64", 64, 1), node(NodeState.REVOKED, "amd64", "a", 2_000)))
                .isEmpty();
    }

    @Test
    void anImageForAnotherArchitectureIsRefused() {
        assertThat(cause(demand("arm64", 64, 1), SMALL))
                .contains("the image is built for arm64 only, but the nodes are amd64");
        assertThat(cause(demand("arm64", 64, 1), SMALL, node(NodeState.DRAINING, "arm64", "b", 2_000)))
                .isEmpty();
    }

    @Test
    void memoryIsMeasuredAfterTheReserveAndTheDriversOverhead() {
        assertThat(cause(demand("amd64", 1_260, 1), SMALL)).isEmpty();
        assertThat(cause(demand("amd64", 1_261, 1), SMALL))
                .contains("process web needs 1261 MiB of memory, but the largest eligible node offers 1260 MiB");
    }

    @Test
    void aDiskLargerThanAnyNodesIsRefused() {
        assertThat(cause(demand("amd64", 64, 10_001), SMALL))
                .contains("process web needs 10001 MiB of disk, but the largest eligible node offers 10000 MiB");
    }

    @Test
    void oneNodeMustMeetAllRequirements() {
        NodeView large = node(NodeState.ACTIVE, "amd64", "b", 8_000);
        assertThat(cause(demand("amd64", 64, 1, "zone=c"), SMALL, large))
                .contains("process web requires zone=c, which no node matches");
        assertThat(cause(demand("amd64", 4_000, 1, "zone=b"), SMALL, large)).isEmpty();
        assertThat(cause(demand("amd64", 4_000, 1, "zone=a"), SMALL, large)).isPresent();
    }

    @Test
    void moreVcpusThanAnyDriverSupportsAreRefused() {
        NodeView firecracker = node(NodeState.ACTIVE, "amd64", "a", 2_000, "firecracker");
        assertThat(cause(demand("amd64", 64, 1), firecracker))
                .contains(
                        "process web needs 64 vCPUs, but the eligible nodes offer only Firecracker, which supports 32");
        assertThat(cause(demand("amd64", 64, 1), firecracker, SMALL)).isEmpty();
    }
}
