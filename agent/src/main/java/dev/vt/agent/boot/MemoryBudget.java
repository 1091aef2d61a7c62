package dev.vt.agent.boot;

import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the host memory reserved for VMs, up to physical memory minus 512 MiB and 5 %. The scheduler applies the same
 * limit; this is the node's own check. Thread-safe.
 */
public final class MemoryBudget {
    private static final long HOST_RESERVE = 512L << 20;

    private final long allocatable;
    private final Map<String, Long> taken = new HashMap<>();

    /** @param physical the host's memory in bytes */
    public MemoryBudget(long physical) {
        this.allocatable = physical - HOST_RESERVE - physical / 20;
    }

    /** Reserves memory, replacing the owner's previous reservation. Returns false if it does not fit. */
    synchronized boolean take(String owner, long bytes) {
        long others = taken.entrySet().stream()
                .filter(entry -> !entry.getKey().equals(owner))
                .mapToLong(Map.Entry::getValue)
                .sum();
        if (others + bytes > allocatable) {
            return false;
        }
        taken.put(owner, bytes);
        return true;
    }

    /** Reserves memory without checking the limit, for a VM that is already running. */
    public synchronized void reserveUnchecked(String owner, long bytes) {
        taken.put(owner, bytes);
    }

    public synchronized void release(String owner) {
        taken.remove(owner);
    }

    /** Returns the number of bytes reserved. */
    public synchronized long taken() {
        return taken.values().stream().mapToLong(Long::longValue).sum();
    }
}
