package dev.vt.control.cluster.config.section;

import dev.vt.control.cluster.config.section.Key.Unit;
import dev.vt.kernel.ByteSize;
import dev.vt.kernel.RegionName;
import java.time.Duration;
import java.util.List;

/**
 * Placement and rollouts.
 *
 * @param strategy the placement strategy for instances
 * @param reservedMemory the fixed amount of each node's memory reserved for the system
 * @param reservedMemoryPercent the additional percentage of physical memory reserved for the system
 * @param cpuOvercommitPercent a node's CPU capacity in the placement score, as a percentage of its cores; CPU
 *     requests never exclude a node
 * @param driverOrder the order of preference among drivers, for a group that names none
 * @param firecrackerOverhead the memory reserved per Firecracker instance in addition to its limit
 * @param qemuOverhead the memory reserved per QEMU instance in addition to its limit
 * @param containerOverhead the memory reserved per container instance in addition to its limit
 * @param simOverhead the memory reserved per simulated instance in addition to its limit
 * @param edgeDrainDelay the delay between removing an instance from the edges' backends and stopping it
 * @param failureWindow the window in which replacements of failed instances are counted
 * @param maxReplacements the number of replacements within the window after which a group is stalled
 * @param stalledRetry the interval between attempts for a stalled group
 * @param firstBackoff the initial delay between replacements, which doubles each time
 * @param maxBackoff the maximum delay between replacements
 * @param maxEvictionsPerGroup the limit on concurrent evictions per group during a drain
 * @param maxEvictionsPerNode the limit on concurrent evictions per draining node
 * @param vmStrategy the placement strategy for standalone VMs whose policy names none
 * @param respread whether instances are spread out again when a less crowded node is available
 * @param respreadAfter how long a node's state must be unchanged before it receives instances in this way
 * @param rebalance whether running VMs are migrated automatically to nodes with a better score
 * @param rebalanceEvery the interval between rebalancing passes
 * @param rebalanceGainPercent the minimum score improvement that justifies a move
 * @param rebalanceRest how long the rebalancer leaves a VM alone after any migration
 * @param rebalanceMoves the number of running migrations in the cluster at which the rebalancer starts no more
 * @param sleepPoolPercent the percentage of a node's allocatable memory that its instances with sleep_after share
 * @param defaultRegion the region of new processes, volumes and VMs that name none; if empty, that of the oldest node
 */
public record SchedulerSection(
        @Key(
                words = "spread",
                oneOf = {"spread", "binpack", "most_free"})
        String strategy,

        @Key(value = 512L << 20, max = 1048576L << 20) ByteSize reservedMemory,
        @Key(value = 5, max = 90) int reservedMemoryPercent,
        @Key(value = 400, min = 10, max = 10000) int cpuOvercommitPercent,

        @Key(
                words = {"firecracker", "qemu", "container", "sim"},
                oneOf = {"firecracker", "qemu", "container", "sim"})
        List<String> driverOrder,

        @Key(value = 64L << 20, max = 4096L << 20) ByteSize firecrackerOverhead,
        @Key(value = 128L << 20, max = 4096L << 20) ByteSize qemuOverhead,
        @Key(value = 16L << 20, max = 4096L << 20) ByteSize containerOverhead,
        @Key(max = 4096L << 20) ByteSize simOverhead,
        @Key(value = 2000, max = 60000, unit = Unit.MS) Duration edgeDrainDelay,

        @Key(value = 600, min = 60, max = 86400, unit = Unit.SECONDS)
        Duration failureWindow,

        @Key(value = 3, min = 1, max = 100) int maxReplacements,

        @Key(value = 300, min = 10, max = 86400, unit = Unit.SECONDS)
        Duration stalledRetry,

        @Key(value = 5, max = 3600, unit = Unit.SECONDS) Duration firstBackoff,

        @Key(value = 300, max = 86400, unit = Unit.SECONDS) Duration maxBackoff,

        @Key(value = 2, min = 1, max = 1000) int maxEvictionsPerGroup,
        @Key(value = 20, min = 1, max = 10000) int maxEvictionsPerNode,

        @Key(
                words = "most_free",
                oneOf = {"spread", "binpack", "most_free"})
        String vmStrategy,

        @Key(value = 1, max = 1) boolean respread,

        @Key(value = 30, min = 1, max = 86400, unit = Unit.SECONDS)
        Duration respreadAfter,

        @Key(max = 1) boolean rebalance,

        @Key(value = 600, min = 60, max = 86400, unit = Unit.SECONDS)
        Duration rebalanceEvery,

        @Key(value = 15, min = 1, max = 100) int rebalanceGainPercent,

        @Key(value = 6, max = 720, unit = Unit.HOURS) Duration rebalanceRest,

        @Key(value = 2, min = 1, max = 100) int rebalanceMoves,
        @Key(value = 50, min = 1, max = 100) int sleepPoolPercent,

        @Key(words = "", form = "(" + RegionName.PATTERN + ")?")
        String defaultRegion) {
    public SchedulerSection {
        driverOrder = List.copyOf(driverOrder);
    }
}
