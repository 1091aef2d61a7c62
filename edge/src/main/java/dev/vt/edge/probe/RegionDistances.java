package dev.vt.edge.probe;

import dev.vt.edge.table.Region;
import dev.vt.kernel.RegionOrder;
import dev.vt.kernel.RoundTrip;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ranks the remote regions by the results of their probes. Used by one thread. */
final class RegionDistances {
    private static final Logger log = LoggerFactory.getLogger(RegionDistances.class);
    /** The number of consecutive rounds without any answer after which a region is silent. */
    private static final int FALL = 2;

    private record Path(RoundTrip roundTrip, int misses) {
        static final Path NEW = new Path(RoundTrip.UNKNOWN, 0);

        boolean isSilent() {
            return misses >= FALL;
        }
    }

    private final Map<String, Path> paths = new HashMap<>();
    private List<String> order = List.of();

    /**
     * @param regions all regions of the table
     * @param round the result for each region that was probed; empty if none of its backends answered
     */
    void update(List<Region> regions, Map<String, Optional<Duration>> round) {
        paths.keySet().retainAll(round.keySet());
        round.forEach((name, sample) -> {
            Path before = paths.getOrDefault(name, Path.NEW);
            Path after = sample.map(time -> new Path(before.roundTrip().with(time), 0))
                    .orElseGet(() -> new Path(before.roundTrip(), Math.min(FALL, before.misses() + 1)));
            if (after.isSilent() != before.isSilent()) {
                log.info("region is {} region={}", after.isSilent() ? "silent" : "responding again", name);
            }
            paths.put(name, after);
        });
        Map<String, Duration> responding = new HashMap<>();
        paths.forEach((name, path) -> path.roundTrip()
                .smoothed()
                .filter(_ -> !path.isSilent())
                .ifPresent(time -> responding.put(name, time)));
        List<String> previous = Stream.concat(order.stream(), regions.stream().map(Region::name))
                .distinct()
                .sorted(Comparator.comparing(this::isSilent))
                .toList();
        order = RegionOrder.nearestFirst(previous, responding);
        regions.forEach(region -> region.measured(order.indexOf(region.name()) + 1, isSilent(region.name())));
    }

    private boolean isSilent(String region) {
        return paths.getOrDefault(region, Path.NEW).isSilent();
    }
}
