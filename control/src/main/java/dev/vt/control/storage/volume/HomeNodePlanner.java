package dev.vt.control.storage.volume;

import dev.vt.control.storage.pool.StoragePool;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.manifest.Sizes;
import dev.vt.scheduler.placement.HomeRegions;
import dev.vt.scheduler.view.LabelTerm;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the home node and pool of a new volume: by constraints, then by most unallocated space, then by node id.
 * Pure.
 */
final class HomeNodePlanner {
    /**
     * A node with its pools.
     *
     * @param acceptsWork whether it is active and online
     * @param memoryBytes its total allocatable memory
     */
    record Candidate(
            String nodeId,
            boolean acceptsWork,
            String region,
            String arch,
            Map<String, String> labels,
            long memoryBytes,
            List<Pool> pools) {
        Candidate {
            labels = Map.copyOf(labels);
            pools = List.copyOf(pools);
        }

        /** Returns this node with the bytes added to the pool's allocation. */
        Candidate with(Pool taken, long bytes) {
            return new Candidate(
                    nodeId,
                    acceptsWork,
                    region,
                    arch,
                    labels,
                    memoryBytes,
                    pools.stream()
                            .map(pool -> pool.name().equals(taken.name()) ? pool.with(bytes) : pool)
                            .toList());
        }
    }

    /**
     * A storage pool of a node.
     *
     * @param allocatedBytes the sum of the sizes of its volumes and disks, including deleted ones that are not yet freed
     * @param freeBytes the free disk space that the node last reported; null if it reported none
     * @param degraded whether it is degraded, and so accepts no new volumes
     * @param lastEventId the version of its {@code pool_usage} row; 0 if it has none
     * @param disabled whether an operator has closed it to new volumes
     * @param automatic whether it takes volumes that name no pool
     */
    record Pool(
            String name,
            long capacityBytes,
            long allocatedBytes,
            @Nullable Long freeBytes,
            boolean degraded,
            long lastEventId,
            boolean disabled,
            boolean automatic) {
        private Pool with(long bytes) {
            return new Pool(
                    name, capacityBytes, allocatedBytes + bytes, freeBytes, degraded, lastEventId, disabled, automatic);
        }
    }

    /**
     * The requirements for a home node.
     *
     * @param sizeBytes the total size of the volumes that are placed together
     * @param nodeId the required node; null for any
     * @param architectures the architectures of the process's image; empty for any
     * @param memoryBytes the memory of one instance of the process
     * @param require the label terms of the process's placement
     * @param pool the name of the required pool; null for any
     * @param regions the allowed regions unless a node is required; empty for any
     */
    record Wanted(
            long sizeBytes,
            @Nullable String nodeId,
            List<String> architectures,
            long memoryBytes,
            List<LabelTerm> require,
            @Nullable String pool,
            Set<String> regions) {
        Wanted {
            architectures = List.copyOf(architectures);
            require = List.copyOf(require);
            regions = Set.copyOf(regions);
        }

        Wanted(
                long sizeBytes,
                @Nullable String nodeId,
                List<String> architectures,
                long memoryBytes,
                List<LabelTerm> require) {
            this(sizeBytes, nodeId, architectures, memoryBytes, require, null, Set.of());
        }

        Wanted inPool(@Nullable String name) {
            return new Wanted(sizeBytes, nodeId, architectures, memoryBytes, require, name, regions);
        }

        Wanted within(Set<String> allowed) {
            return new Wanted(sizeBytes, nodeId, architectures, memoryBytes, require, pool, allowed);
        }

        boolean allows(Pool candidate) {
            return pool == null ? candidate.automatic() : candidate.name().equals(pool) && !candidate.disabled();
        }

        static Wanted anywhere(long sizeBytes) {
            return new Wanted(sizeBytes, null, List.of(), 0, List.of());
        }
    }

    /**
     * The limits on filling a pool.
     *
     * @param overcommitPercent how much may be allocated, as a percentage of the capacity
     */
    record Limits(int overcommitPercent, int lowPercent) {}

    sealed interface Choice {
        record Home(String nodeId, Pool pool) implements Choice {}

        record None(Problem problem) implements Choice {}
    }

    private HomeNodePlanner() {}

    static Choice choose(List<Candidate> nodes, Wanted wanted, Limits limits) {
        List<Candidate> fitting = nodes.stream()
                .filter(node -> fits(node, wanted))
                .sorted(Comparator.comparing(Candidate::nodeId))
                .toList();
        if (fitting.isEmpty()
                && nodes.stream().anyMatch(node -> !node.pools().isEmpty())
                && nodes.stream().flatMap(node -> node.pools().stream()).noneMatch(wanted::allows)) {
            return new Choice.None(Problem.of(
                            ErrorCode.NODE_NOT_ELIGIBLE,
                            "no node has an enabled pool" + (wanted.pool() == null ? "" : " named " + wanted.pool()))
                    .withHint("vt nodes pools list"));
        }
        if (fitting.isEmpty()) {
            return new Choice.None(Problem.of(
                            ErrorCode.NODE_NOT_ELIGIBLE,
                            wanted.nodeId() == null
                                    ? "no node "
                                            + (wanted.regions().isEmpty()
                                                    ? ""
                                                    : HomeRegions.describe(wanted.regions()) + " ")
                                            + "can take the volume: a node must be active and online, and match the"
                                            + " process's placement, architecture and memory"
                                    : "node " + wanted.nodeId() + " cannot take the volume")
                    .withHint("vt nodes list"));
        }
        Choice.Home best = null;
        for (Candidate node : fitting) {
            for (Pool pool : node.pools()) {
                if (wanted.allows(pool)
                        && takes(pool, wanted.sizeBytes(), limits)
                        && (best == null || unallocated(pool, limits) > unallocated(best.pool(), limits))) {
                    best = new Choice.Home(node.nodeId(), pool);
                }
            }
        }
        return best != null
                ? best
                : new Choice.None(Problem.of(
                                ErrorCode.POOL_LOW_SPACE,
                                "no storage pool has enough free space for " + Sizes.text(wanted.sizeBytes()))
                        .withHint("delete volumes that are not needed, or add a node"));
    }

    private static boolean fits(Candidate node, Wanted wanted) {
        return node.acceptsWork()
                && node.pools().stream().anyMatch(pool -> !pool.degraded() && wanted.allows(pool))
                && (wanted.nodeId() == null || wanted.nodeId().equals(node.nodeId()))
                && (wanted.nodeId() != null
                        || wanted.regions().isEmpty()
                        || wanted.regions().contains(node.region()))
                && (wanted.architectures().isEmpty() || wanted.architectures().contains(node.arch()))
                && node.memoryBytes() >= wanted.memoryBytes()
                && wanted.require().stream().allMatch(term -> term.holds(node.labels()));
    }

    /** Whether the pool can allocate this many more bytes. */
    static boolean takes(Pool pool, long bytes, Limits limits) {
        return !pool.degraded() && !isLow(pool, limits) && unallocated(pool, limits) >= bytes;
    }

    /** Whether the last reported free space is too low for new volumes and snapshots. */
    static boolean isLow(Pool pool, Limits limits) {
        return StoragePool.hasLessFree(pool.freeBytes(), pool.capacityBytes(), limits.lowPercent());
    }

    private static long unallocated(Pool pool, Limits limits) {
        return pool.capacityBytes() / 100 * limits.overcommitPercent() - pool.allocatedBytes();
    }
}
