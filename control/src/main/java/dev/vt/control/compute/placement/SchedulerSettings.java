package dev.vt.control.compute.placement;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.SchedulerConfig;
import dev.vt.scheduler.view.Strategy;
import java.util.Map;
import java.util.function.Supplier;

/** Derives the planner's settings from the cluster configuration. Read again for each pass. Thread-safe. */
final class SchedulerSettings implements Supplier<SchedulerConfig> {
    private final Supplier<ClusterConfig> config;

    SchedulerSettings(Supplier<ClusterConfig> config) {
        this.config = config;
    }

    @Override
    public SchedulerConfig get() {
        return of(config.get());
    }

    static SchedulerConfig of(ClusterConfig config) {
        ClusterConfig.Scheduler rules = config.scheduler();
        return new SchedulerConfig(
                rules.reservedMemory().bytes(),
                rules.reservedMemoryPercent(),
                rules.cpuOvercommitPercent(),
                rules.driverOrder(),
                Map.of(
                        "firecracker", rules.firecrackerOverhead().bytes(),
                        "qemu", rules.qemuOverhead().bytes(),
                        "container", rules.containerOverhead().bytes(),
                        "sim", rules.simOverhead().bytes()),
                rules.edgeDrainDelay(),
                rules.failureWindow(),
                rules.maxReplacements(),
                rules.stalledRetry(),
                rules.firstBackoff(),
                rules.maxBackoff(),
                rules.maxEvictionsPerGroup(),
                rules.maxEvictionsPerNode());
    }

    /** Returns the default placement strategy. */
    Strategy strategy() {
        return switch (config.get().scheduler().strategy()) {
            case "binpack" -> Strategy.BINPACK;
            case "most_free" -> Strategy.MOST_FREE;
            default -> Strategy.SPREAD;
        };
    }

    /** If more than this percentage of nodes is suspect, no instance is replaced because of missed heartbeats. */
    int massSuspicionPercent() {
        return config.get().detection().massSuspicionPercent();
    }

    /**
     * Returns the memory that instances may reserve on a node. Projections pass the configuration as of their event.
     */
    static long allocatableMemory(ClusterConfig config, Resources physical) {
        return of(config).allocatable(physical).memoryBytes();
    }
}
