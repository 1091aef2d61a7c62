package dev.vt.control.storage.volume;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.cluster.metric.ServerMetrics.Reading;
import dev.vt.control.storage.volume.HomeNodePlanner.Pool;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Publishes the usage of storage pools as metrics, from the latest node heartbeats. Thread-safe. */
public final class PoolGauges implements Runnable {
    private final ServerMetrics metrics;
    private final Volumes volumes;

    public PoolGauges(ServerMetrics metrics, Volumes volumes) {
        this.metrics = metrics;
        this.volumes = volumes;
    }

    @Override
    public void run() {
        List<Pool> pools = volumes.candidates().stream()
                .flatMap(node -> node.pools().stream())
                .toList();
        ClusterConfig.Storage settings = volumes.settings();
        List<String> states = pools.stream().map(pool -> state(pool, settings)).toList();
        metrics.set(
                Families.POOLS,
                Stream.of("ok", "filling", "low", "degraded")
                        .map(state -> Reading.of(Collections.frequency(states, state), state))
                        .toList());
        List<Reading> bytes = new ArrayList<>(sums(pools, "capacity", Pool::capacityBytes));
        bytes.addAll(sums(pools, "allocated", Pool::allocatedBytes));
        bytes.addAll(sums(pools, "free", pool -> Objects.requireNonNullElse(pool.freeBytes(), 0L)));
        metrics.set(Families.POOL_BYTES, bytes);
    }

    static String state(Pool pool, ClusterConfig.Storage settings) {
        if (pool.degraded()) {
            return "degraded";
        }
        if (HomeNodePlanner.hasLessFree(pool, settings.poolLowPercent())) {
            return "low";
        }
        return HomeNodePlanner.hasLessFree(pool, settings.poolWarnPercent()) ? "filling" : "ok";
    }

    private static List<Reading> sums(List<Pool> pools, String what, ToLongFunction<Pool> bytes) {
        return pools.stream()
                .collect(Collectors.groupingBy(Pool::name, TreeMap::new, Collectors.summingLong(bytes)))
                .entrySet()
                .stream()
                .map(sum -> Reading.of(sum.getValue(), sum.getKey(), what))
                .toList();
    }
}
