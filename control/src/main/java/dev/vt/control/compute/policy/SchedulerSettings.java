package dev.vt.control.compute.policy;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.config.section.SchedulerSection;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.view.SchedulerConfig;
import dev.vt.scheduler.view.Strategy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Derives the planner's settings from the cluster configuration. Read again for each pass. Thread-safe. */
public final class SchedulerSettings implements Supplier<SchedulerConfig> {
    private final Supplier<ClusterConfig> config;

    public SchedulerSettings(Supplier<ClusterConfig> config) {
        this.config = config;
    }

    @Override
    public SchedulerConfig get() {
        return of(config.get());
    }

    static SchedulerConfig of(ClusterConfig config) {
        SchedulerSection rules = config.scheduler();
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
                rules.maxEvictionsPerNode(),
                rules.defaultRegion());
    }

    /** Returns the strategy for instances whose policy names none. */
    public Strategy strategy() {
        return strategy(config.get().scheduler().strategy());
    }

    /** Returns the strategy for VMs whose policy names none. */
    public Strategy vmStrategy() {
        return strategy(config.get().scheduler().vmStrategy());
    }

    /** Returns how long a node must be unchanged before instances are moved to it; empty if they are not moved. */
    public Optional<Duration> respreadAfter() {
        SchedulerSection rules = config.get().scheduler();
        return rules.respread() ? Optional.of(rules.respreadAfter()) : Optional.empty();
    }

    private static Strategy strategy(String word) {
        return switch (word) {
            case "binpack" -> Strategy.BINPACK;
            case "most_free" -> Strategy.MOST_FREE;
            default -> Strategy.SPREAD;
        };
    }

    /** If more than this percentage of nodes is suspect, no instance is replaced because of missed heartbeats. */
    public int massSuspicionPercent() {
        return config.get().detection().massSuspicionPercent();
    }

    /**
     * Returns the memory that instances may reserve on a node. Projections pass the configuration as of their event.
     */
    public static long allocatableMemory(ClusterConfig config, Resources physical) {
        return of(config).allocatable(physical).memoryBytes();
    }
}
