package dev.vt.scheduler.deploy;

import dev.vt.kernel.RegionCounts;
import dev.vt.kernel.VmmLimits;
import dev.vt.scheduler.view.LabelTerm;
import dev.vt.scheduler.view.NodeState;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.SchedulerConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks whether any node could run a process if it were idle, online and active. Pure. Current load and health are
 * deliberately ignored, because they change while a deploy waits.
 */
public final class Feasibility {
    private Feasibility() {}

    /**
     * The requirements of a process.
     *
     * @param architectures those of the image; empty: any
     */
    public record Demand(String processType, List<String> architectures, List<LabelTerm> require, Resources resources) {
        public Demand {
            architectures = List.copyOf(architectures);
            require = List.copyOf(require);
        }
    }

    /**
     * The reason why no node can run a process, and how to fix it.
     *
     * @param reason the code of {@link Reasons} with which the scheduler would block the process
     */
    public record Obstacle(String reason, String cause, String fix) {}

    /** Empty if a node fits, and also if the cluster has no node yet: the deploy then waits for the first one. */
    public static Optional<Obstacle> check(Demand demand, List<NodeView> all, SchedulerConfig config) {
        List<NodeView> nodes =
                all.stream().filter(node -> node.state() != NodeState.REVOKED).toList();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        List<NodeView> left = nodes.stream()
                .filter(node -> demand.architectures().isEmpty()
                        || demand.architectures().contains(node.arch()))
                .toList();
        if (left.isEmpty()) {
            return Optional.of(architecture(demand, nodes));
        }
        for (LabelTerm term : demand.require()) {
            left = left.stream().filter(node -> term.holds(node.labels())).toList();
            if (left.isEmpty()) {
                return Optional.of(label(demand, term, nodes));
            }
        }
        left = left.stream()
                .filter(node -> node.drivers().isEmpty()
                        || node.drivers().stream().anyMatch(driver -> driver.hasVcpusFor(demand.resources())))
                .toList();
        if (left.isEmpty()) {
            return Optional.of(vcpus(demand));
        }
        long wantedMemory = demand.resources().memoryBytes();
        ToLongFunction<NodeView> memory =
                node -> config.allocatable(node.physical()).memoryBytes()
                        - node.drivers().stream()
                                .mapToLong(driver -> config.overheadBytes(driver, wantedMemory))
                                .min()
                                .orElse(0);
        List<NodeView> large = left.stream()
                .filter(node -> memory.applyAsLong(node) >= wantedMemory)
                .toList();
        if (large.isEmpty()) {
            return Optional.of(size(demand, Reasons.NO_CAPACITY_MEMORY, "memory", wantedMemory, largest(left, memory)));
        }
        long disk = largest(large, node -> config.allocatable(node.physical()).diskBytes());
        long wantedDisk = demand.resources().diskBytes();
        return disk < wantedDisk
                ? Optional.of(size(demand, Reasons.NO_CAPACITY_DISK, "disk", wantedDisk, disk))
                : Optional.empty();
    }

    /** Like {@link #check}, for each region that the process names. A fallback region is checked too, before it is needed. */
    public static Optional<Obstacle> check(
            Demand demand, RegionCounts regions, List<NodeView> all, SchedulerConfig config) {
        Map<String, List<NodeView>> byRegion = all.stream()
                .filter(node -> node.state() != NodeState.REVOKED)
                .collect(Collectors.groupingBy(NodeView::region));
        if (!regions.namesRegions() || byRegion.isEmpty()) {
            return check(demand, all, config);
        }
        return Stream.concat(regions.ranked().stream(), regions.fallback().stream())
                .flatMap(region -> byRegion.containsKey(region)
                        ? check(demand, byRegion.getOrDefault(region, List.of()), config)
                                .map(found -> new Obstacle(
                                        found.reason(), "in region " + region + ": " + found.cause(), found.fix()))
                                .stream()
                        : Stream.of(unknownRegion(demand, region, byRegion.keySet())))
                .findFirst();
    }

    private static Obstacle unknownRegion(Demand demand, String region, Set<String> known) {
        String others = known.stream().filter(name -> !name.isEmpty()).sorted().collect(Collectors.joining(", "));
        return new Obstacle(
                Reasons.NO_NODE_MATCHES,
                "process " + demand.processType() + " names region " + region + ", which has no node; "
                        + (others.isEmpty() ? "the cluster has no regions" : "the regions are " + others),
                "change regions or fallback of processes." + demand.processType()
                        + " in vt.toml, or ask an operator to add a node to the region");
    }

    private static long largest(List<NodeView> nodes, ToLongFunction<NodeView> size) {
        return Math.max(0, nodes.stream().mapToLong(size).max().orElse(0));
    }

    private static Obstacle architecture(Demand demand, List<NodeView> nodes) {
        List<String> available =
                nodes.stream().map(NodeView::arch).distinct().sorted().toList();
        return new Obstacle(
                Reasons.NO_NODE_DRIVER,
                "the image is built for " + String.join(" and ", demand.architectures()) + " only, but the nodes are "
                        + String.join(" and ", available),
                "build the image for the nodes: docker build --platform linux/" + available.getFirst() + " .");
    }

    private static Obstacle vcpus(Demand demand) {
        return new Obstacle(
                Reasons.NO_NODE_DRIVER,
                "process " + demand.processType() + " needs "
                        + Math.ceilDiv(demand.resources().cpuMillis(), 1000)
                        + " vCPUs, but the eligible nodes offer only Firecracker, which supports "
                        + VmmLimits.maxVcpus("firecracker"),
                "lower processes." + demand.processType()
                        + ".resources.cpu in vt.toml, or ask an operator to enable the qemu driver");
    }

    private static Obstacle label(Demand demand, LabelTerm term, List<NodeView> nodes) {
        boolean alone = nodes.stream().noneMatch(node -> term.holds(node.labels()));
        return new Obstacle(
                Reasons.NO_NODE_MATCHES,
                "process " + demand.processType() + " requires "
                        + (alone
                                ? term + ", which no node matches"
                                : demand.require().stream()
                                                .map(LabelTerm::toString)
                                                .collect(Collectors.joining(" and "))
                                        + ", which no node that can run the image matches"),
                "change processes." + demand.processType()
                        + ".placement.require in vt.toml, or ask an operator to label a node");
    }

    private static Obstacle size(Demand demand, String reason, String resource, long wanted, long largest) {
        return new Obstacle(
                reason,
                "process " + demand.processType() + " needs " + (wanted >> 20) + " MiB of " + resource
                        + ", but the largest eligible node offers " + (largest >> 20) + " MiB",
                "lower processes." + demand.processType() + ".resources." + resource
                        + " in vt.toml, or ask an operator to add a larger node");
    }
}
