package dev.vt.control.storage.volume;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.manifest.Sizes;
import dev.vt.scheduler.view.LabelTerm;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Pure: where a volume will be for life: constraints, then most free pool space, then node id (storage.md §3). */
final class HomeNodePlanner {
    /**
     * @param acceptsWork active, online, and not on its way out
     * @param memoryBytes that it may give to instances in all
     */
    record Candidate(
            String nodeId,
            boolean acceptsWork,
            String arch,
            Map<String, String> labels,
            long memoryBytes,
            List<Pool> pools) {
        Candidate {
            labels = Map.copyOf(labels);
            pools = List.copyOf(pools);
        }

        /** As after so many bytes more were promised in the pool. */
        Candidate with(Pool taken, long bytes) {
            return new Candidate(
                    nodeId,
                    acceptsWork,
                    arch,
                    labels,
                    memoryBytes,
                    pools.stream()
                            .map(pool -> pool.name().equals(taken.name()) ? pool.with(bytes) : pool)
                            .toList());
        }
    }

    /**
     * @param allocatedBytes the sum of the sizes there, deleted ones included while their bytes are held
     * @param freeBytes of the disk, as the node said last; null: it did not
     * @param degraded nothing new is made there (ST2)
     * @param lastEventId of the row that says what is allocated; 0: nothing ever was
     */
    record Pool(
            String name,
            long capacityBytes,
            long allocatedBytes,
            @Nullable Long freeBytes,
            boolean degraded,
            long lastEventId) {
        private Pool with(long bytes) {
            return new Pool(name, capacityBytes, allocatedBytes + bytes, freeBytes, degraded, lastEventId);
        }
    }

    /**
     * What is to be placed.
     *
     * @param sizeBytes of all volumes that go there together
     * @param nodeId the only node that will do; null: any
     * @param architectures that the process's image has; empty: any
     * @param memoryBytes one instance of the process needs
     * @param require terms of the process's placement
     */
    record Wanted(
            long sizeBytes,
            @Nullable String nodeId,
            List<String> architectures,
            long memoryBytes,
            List<LabelTerm> require) {
        Wanted {
            architectures = List.copyOf(architectures);
            require = List.copyOf(require);
        }

        static Wanted anywhere(long sizeBytes) {
            return new Wanted(sizeBytes, null, List.of(), 0, List.of());
        }
    }

    /** @param overcommitPercent of the capacity (ST3) */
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
        if (fitting.isEmpty()) {
            return new Choice.None(Problem.of(
                            ErrorCode.NODE_NOT_ELIGIBLE,
                            wanted.nodeId() == null
                                    ? "no node takes new volumes for this: it must be active and online, and fit the"
                                            + " process's placement, architecture and memory"
                                    : "node " + wanted.nodeId() + " takes no new volume for this")
                    .withHint("vt nodes list"));
        }
        Choice.Home best = null;
        for (Candidate node : fitting) {
            for (Pool pool : node.pools()) {
                if (takes(pool, wanted.sizeBytes(), limits)
                        && (best == null || room(pool, limits) > room(best.pool(), limits))) {
                    best = new Choice.Home(node.nodeId(), pool);
                }
            }
        }
        return best != null
                ? best
                : new Choice.None(Problem.of(
                                ErrorCode.POOL_LOW_SPACE,
                                "no storage pool has room for " + Sizes.text(wanted.sizeBytes()))
                        .withHint("delete volumes that are not needed, or add a node"));
    }

    private static boolean fits(Candidate node, Wanted wanted) {
        return node.acceptsWork()
                && node.pools().stream().anyMatch(pool -> !pool.degraded())
                && (wanted.nodeId() == null || wanted.nodeId().equals(node.nodeId()))
                && (wanted.architectures().isEmpty() || wanted.architectures().contains(node.arch()))
                && node.memoryBytes() >= wanted.memoryBytes()
                && wanted.require().stream().allMatch(term -> term.holds(node.labels()));
    }

    /** Whether so many bytes more may be promised there (ST3). */
    static boolean takes(Pool pool, long bytes, Limits limits) {
        return !pool.degraded() && !isLow(pool, limits) && room(pool, limits) >= bytes;
    }

    /** Whether its disk is so full that nothing new is made there, as far as its node has said. */
    static boolean isLow(Pool pool, Limits limits) {
        return hasLessFree(pool, limits.lowPercent());
    }

    /** @param percent of its capacity */
    static boolean hasLessFree(Pool pool, int percent) {
        Long free = pool.freeBytes();
        return free != null && free / Math.max(1, percent) < pool.capacityBytes() / 100;
    }

    private static long room(Pool pool, Limits limits) {
        return pool.capacityBytes() / 100 * limits.overcommitPercent() - pool.allocatedBytes();
    }
}
