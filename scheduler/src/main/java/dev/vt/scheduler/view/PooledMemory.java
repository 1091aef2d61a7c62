package dev.vt.scheduler.view;

/**
 * The sleep pool of a node: the memory that its instances with {@code sleep_after} share. It grows with them up to a limit, and
 * always fits the largest one.
 *
 * @param demandBytes what the instances would need if all were awake, including overhead
 */
public record PooledMemory(long limitBytes, long demandBytes, long largestBytes) {
    /** An empty pool that never shares memory. */
    public static final PooledMemory UNSHARED = new PooledMemory(Long.MAX_VALUE, 0, 0);

    /** Returns the memory that the pool takes from its node. */
    public long reservedBytes() {
        return Math.min(demandBytes, Math.max(limitBytes, largestBytes));
    }

    /** Returns how much less the pool takes than its instances would separately. */
    public long savedBytes() {
        return demandBytes - reservedBytes();
    }

    /** Returns the pool with one more instance. */
    public PooledMemory plus(long bytes) {
        return new PooledMemory(limitBytes, demandBytes + bytes, Math.max(largestBytes, bytes));
    }

    /** Returns the additional memory that one more instance takes from the node. */
    public long growth(long bytes) {
        return plus(bytes).reservedBytes() - reservedBytes();
    }
}
