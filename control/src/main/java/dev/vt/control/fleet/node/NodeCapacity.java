package dev.vt.control.fleet.node;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The resources of a node that workloads can be allocated.
 *
 * @param memoryBytes physical memory − 512 MiB − 5 %, never negative
 */
public record NodeCapacity(long cpuMillis, long memoryBytes, long diskBytes) {
    private static final long HOST_MEMORY = 512L << 20;

    /** @param inventory as in {@code node.enrolled} */
    public static NodeCapacity of(JsonNode inventory) {
        long memory = inventory.path("memory_bytes").asLong();
        return new NodeCapacity(
                inventory.path("cpu_millis").asLong(),
                Math.max(0, memory - HOST_MEMORY - memory / 20),
                inventory.path("disk_bytes").asLong());
    }
}
