package dev.vt.control.storage.pool;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.manifest.Sizes;
import java.util.List;
import java.util.Optional;

/**
 * The pools of one node, and the rules for allocating space in them. Pure.
 *
 * @param acceptsWork whether the node is active and online
 * @param supportsDisks whether its agent supports data disks and pools created through the API
 * @param rootPool the name of the pool that holds the root disks of VMs; empty if the node has no pool
 * @param overcommitPercent how much may be allocated in a pool, as a percentage of its capacity
 */
public record NodePools(
        String nodeId,
        String nodeName,
        boolean acceptsWork,
        boolean supportsDisks,
        String rootPool,
        List<StoragePool> pools,
        int overcommitPercent) {
    public NodePools {
        pools = List.copyOf(pools);
    }

    public Optional<StoragePool> named(String name) {
        return pools.stream().filter(pool -> pool.name().equals(name)).findFirst();
    }

    /** Returns the pool in which the agent stores a data disk that names this pool. */
    public String resolve(String name) {
        return named(name).isPresent() ? name : rootPool;
    }

    /** Whether a disk or volume that names no pool may be put in this one. */
    public boolean isAutomatic(StoragePool pool) {
        return !pool.disabled() && (pool.isDefault() || pools.stream().noneMatch(StoragePool::isDefault));
    }

    public long unallocated(StoragePool pool) {
        return pool.capacityBytes() / 100 * overcommitPercent - pool.users().bytes();
    }

    /** Returns why the pool cannot take new disks of this total size, or empty if it can. */
    public Optional<Problem> refusesNew(String poolName, long bytes) {
        if (!supportsDisks) {
            return Optional.of(outdatedAgent());
        }
        if (named(poolName).filter(StoragePool::disabled).isPresent()) {
            return Optional.of(Problem.of(ErrorCode.NODE_NOT_ELIGIBLE, describe(poolName) + " is disabled")
                    .withHint("vt nodes pools update " + poolName + " --node " + nodeName + " --enable"));
        }
        return refusesGrowth(poolName, bytes);
    }

    /** Returns why the pool cannot allocate this many more bytes, or empty if it can. */
    public Optional<Problem> refusesGrowth(String poolName, long bytes) {
        StoragePool pool = named(poolName).orElse(null);
        if (pool == null) {
            return Optional.of(Problem.of(ErrorCode.NOT_FOUND, "node " + nodeName + " has no pool named " + poolName)
                    .withHint("vt nodes pools list"));
        }
        return switch (pool.state()) {
            case PENDING, DEGRADED ->
                Optional.of(Problem.of(
                                ErrorCode.NODE_NOT_ELIGIBLE,
                                describe(poolName) + " is " + pool.state().word()
                                        + (pool.detail() == null ? "" : ": " + pool.detail()))
                        .withHint("vt nodes pools list"));
            case LOW -> Optional.of(full(describe(poolName) + " is low on free space"));
            case OK, FILLING ->
                unallocated(pool) >= bytes
                        ? Optional.empty()
                        : Optional.of(full(describe(poolName) + " has " + (Math.max(0, unallocated(pool)) >> 20)
                                + "Mi unallocated, which is less than " + Sizes.text(bytes)));
        };
    }

    Problem outdatedAgent() {
        return Problem.of(
                        ErrorCode.NODE_NOT_ELIGIBLE,
                        "the agent of node " + nodeName + " does not support disks and pool management")
                .withHint("upgrade vt on that node");
    }

    private String describe(String poolName) {
        return "pool " + poolName + " of node " + nodeName;
    }

    private static Problem full(String detail) {
        return Problem.of(ErrorCode.POOL_LOW_SPACE, detail)
                .withHint("delete unneeded disks or volumes, or choose another pool: vt nodes pools list");
    }
}
