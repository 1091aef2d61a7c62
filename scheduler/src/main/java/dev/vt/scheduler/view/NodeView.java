package dev.vt.scheduler.view;

import dev.vt.kernel.VmmLimits;
import java.util.List;
import java.util.Map;

/**
 * A node and its resource usage.
 *
 * @param name for messages that only operators read
 * @param flapping its health changed too often
 * @param clockSkew its clock is off
 * @param fenced it is confirmed to run nothing
 * @param drainForced the drain also stops instances with volumes
 * @param labels with {@code arch}, {@code region} and {@code zone} where known
 * @param drivers in the node's order of preference; empty if it cannot run anything
 * @param physical the machine's total resources
 * @param used the sum over instances and VMs not yet reported stopped, including overhead; those that may sleep count as their pool
 * @param instances the number of those instances and VMs
 * @param bootFailures the boot failures of its instances in the last 10 min
 * @param region empty if it has none
 * @param cutOff it fell silent together with its whole region, and may still be running
 */
public record NodeView(
        String id,
        String name,
        NodeState state,
        NodeHealth health,
        boolean flapping,
        boolean clockSkew,
        boolean fenced,
        boolean drainForced,
        Map<String, String> labels,
        String arch,
        List<DriverView> drivers,
        List<String> capabilities,
        Resources physical,
        Resources used,
        int instances,
        int bootFailures,
        FreeAddresses addresses,
        PooledMemory sleepPool,
        String region,
        boolean cutOff) {
    public NodeView {
        labels = Map.copyOf(labels);
        drivers = List.copyOf(drivers);
        capabilities = List.copyOf(capabilities);
    }

    /** Returns the node with this much more in use; negative values release resources. */
    public NodeView plus(Resources resources, int workloads) {
        return with(drivers, used.plus(resources), instances + workloads);
    }

    public NodeView withoutDriver(String driverName) {
        return with(
                drivers.stream()
                        .filter(driver -> !driver.name().equals(driverName))
                        .toList(),
                used,
                instances);
    }

    private NodeView with(List<DriverView> newDrivers, Resources newUsed, int newInstances) {
        return new NodeView(
                id,
                name,
                state,
                health,
                flapping,
                clockSkew,
                fenced,
                drainForced,
                labels,
                arch,
                newDrivers,
                capabilities,
                physical,
                newUsed,
                newInstances,
                bootFailures,
                addresses,
                sleepPool,
                region,
                cutOff);
    }

    /** Whether new instances may be placed on it. */
    public boolean acceptsWork() {
        return state == NodeState.ACTIVE && health == NodeHealth.ONLINE && !fenced;
    }

    /** Whether it accepts new instances, or is expected to do so again shortly. */
    public boolean isAvailable() {
        return state == NodeState.ACTIVE && health != NodeHealth.OFFLINE && !fenced && !cutOff;
    }

    /** Whether it gets new work only if no other node fits. */
    public boolean unstable() {
        return flapping || clockSkew;
    }

    /**
     * Whether its instances must be replaced elsewhere. An offline node does not count while most nodes are
     * unresponsive.
     */
    public boolean lost(boolean massSuspicion) {
        return switch (state) {
            case DISABLED, REVOKED -> true;
            case ACTIVE, DRAINING -> health == NodeHealth.OFFLINE && !massSuspicion;
            case ENROLLED -> false;
        };
    }

    /**
     * A driver of a node.
     *
     * @param overheadBytes as measured by the driver's self-test; the larger of this and the configured value applies
     * @param maxVolumes the number of volumes that it supports per instance
     */
    public record DriverView(String name, long overheadBytes, int maxVolumes) {
        /** Creates a driver that supports any number of volumes. */
        public DriverView(String name, long overheadBytes) {
            this(name, overheadBytes, Integer.MAX_VALUE);
        }

        /** A guest has one vCPU for each started 1000 millicores. */
        public boolean hasVcpusFor(Resources resources) {
            return Math.ceilDiv(resources.cpuMillis(), 1000) <= VmmLimits.maxVcpus(name);
        }
    }
}
