package dev.vt.edge.probe;

import dev.vt.edge.probe.Probes.Target;
import dev.vt.edge.table.RoutingTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Measures the round trip to other regions by connecting to their backends, so the order of regions needs no server. It probes
 * only for routes that have a choice between remote regions. Runs on one virtual thread, and each probe on another.
 */
final class RegionProber implements AutoCloseable {
    /** How many backends of a region are probed together once it has missed a round, so that one dead node does not silence it. */
    private static final int SAMPLE_AFTER_MISS = 8;

    private final Supplier<RoutingTable> tables;
    private final Duration period;
    private final Probes probes;
    private final RegionDistances distances = new RegionDistances();
    private final Thread thread;

    private Map<String, Optional<Duration>> lastRound = Map.of();

    /**
     * @param period the interval between rounds
     * @param timeout the timeout of one connect
     */
    RegionProber(Supplier<RoutingTable> tables, Duration period, Duration timeout) {
        this.tables = tables;
        this.period = period;
        this.probes = new Probes(timeout);
        this.thread = Thread.ofVirtual().name("edge-regions").start(this::run);
    }

    private void run() {
        try {
            while (true) {
                long began = System.nanoTime();
                RoutingTable table = tables.get();
                if (!table.region().isEmpty()) {
                    lastRound = round(targets(table));
                    distances.update(table.regions(), lastRound);
                }
                Thread.sleep(period.minusNanos(Math.min(period.toNanos(), System.nanoTime() - began)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Map<String, List<Target>> targets(RoutingTable table) {
        Map<String, List<Target>> found = new HashMap<>();
        table.tcpRoutes()
                .filter(route -> route.regions().stream()
                                .filter(group -> group.region().isRemote())
                                .count()
                        > 1)
                .forEach(route -> route.backends().stream()
                        .filter(backend -> backend.region().isRemote() && !backend.sleeps())
                        .forEach(backend -> found.computeIfAbsent(
                                        backend.region().name(), _ -> new ArrayList<>())
                                .add(Probes.target(route, backend))));
        return found;
    }

    /** Returns the fastest answer of each region. */
    private Map<String, Optional<Duration>> round(Map<String, List<Target>> regions) throws InterruptedException {
        Map<String, Duration> fastest = new ConcurrentHashMap<>();
        List<Thread> running = new ArrayList<>();
        regions.forEach((region, backends) -> {
            Collections.shuffle(backends);
            boolean answered = lastRound.getOrDefault(region, Optional.empty()).isPresent();
            backends.stream()
                    .limit(answered ? 1 : SAMPLE_AFTER_MISS)
                    .forEach(target -> running.add(Thread.ofVirtual().start(() -> {
                        long began = System.nanoTime();
                        if (probes.isRoutable(target)) {
                            fastest.merge(
                                    region,
                                    Duration.ofNanos(System.nanoTime() - began),
                                    BinaryOperator.minBy(Comparator.naturalOrder()));
                        }
                    })));
        });
        for (Thread probe : running) {
            probe.join();
        }
        return regions.keySet().stream()
                .collect(Collectors.toMap(region -> region, region -> Optional.ofNullable(fastest.get(region))));
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
