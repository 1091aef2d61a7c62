package dev.vt.scheduler.view;

import dev.vt.kernel.VmmLimits;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings of the scheduler.
 *
 * @param reservedMemoryBytes memory of a node reserved for the system, in addition to {@code reservedMemoryPercent}
 * @param reservedMemoryPercent the share of physical memory reserved for the system
 * @param cpuOvercommitPercent a node's CPU capacity in the score, relative to its cores
 * @param driverOrder the order of preference when the group names no driver
 * @param driverOverheadBytes the minimum memory that an instance needs in addition to its limit
 * @param edgeDrainDelay the time between leaving the backend set and the stop signal
 * @param failureWindow the window in which replacements are counted
 * @param maxReplacements the number per window after which the group is stalled
 * @param stalledRetry the time between attempts of a stalled group
 * @param firstBackoff the delay between the first two replacements; it then doubles
 * @param maxBackoff the longest delay between replacements
 * @param maxEvictionsPerGroup concurrent evictions from draining nodes, per group
 * @param maxEvictionsPerNode concurrent evictions per node
 * @param defaultRegion for new workloads that name no region; empty: that of the oldest node
 */
public record SchedulerConfig(
        long reservedMemoryBytes,
        int reservedMemoryPercent,
        int cpuOvercommitPercent,
        List<String> driverOrder,
        Map<String, Long> driverOverheadBytes,
        Duration edgeDrainDelay,
        Duration failureWindow,
        int maxReplacements,
        Duration stalledRetry,
        Duration firstBackoff,
        Duration maxBackoff,
        int maxEvictionsPerGroup,
        int maxEvictionsPerNode,
        String defaultRegion) {
    private static final long MIB = 1L << 20;

    public static final SchedulerConfig DEFAULT = new SchedulerConfig(
            512 * MIB,
            5,
            400,
            List.of("firecracker", "qemu", "container", "sim"),
            Map.of("firecracker", 64 * MIB, "qemu", 128 * MIB, "container", 16 * MIB, "sim", 0L),
            Duration.ofSeconds(2),
            Duration.ofMinutes(10),
            3,
            Duration.ofMinutes(5),
            Duration.ofSeconds(5),
            Duration.ofSeconds(300),
            2,
            20,
            "");

    public SchedulerConfig {
        driverOrder = List.copyOf(driverOrder);
        driverOverheadBytes = Map.copyOf(driverOverheadBytes);
    }

    /** Returns the resources of a machine that are available to instances; never negative. */
    public Resources allocatable(Resources physical) {
        long memory = physical.memoryBytes()
                - reservedMemoryBytes
                - physical.memoryBytes() / 100 * reservedMemoryPercent
                - physical.memoryBytes() % 100 * reservedMemoryPercent / 100;
        return new Resources(
                physical.cpuMillis() * cpuOvercommitPercent / 100, Math.max(0, memory), physical.diskBytes());
    }

    /** Returns the host memory that a guest of this size needs in addition to its own. */
    public long overheadBytes(NodeView.DriverView driver, long guestBytes) {
        return Math.max(driverOverheadBytes.getOrDefault(driver.name(), 0L), driver.overheadBytes())
                + VmmLimits.pageTableBytes(driver.name(), guestBytes);
    }
}
