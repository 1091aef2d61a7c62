package dev.vt.kernel;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Orders regions by their distance from a machine, for edges and nodes alike. Pure. */
public final class RegionOrder {
    /** A region overtakes another only if it is this much closer, so that jitter moves no traffic. */
    private static final int MARGIN_PERCENT = 20;

    private static final Duration MIN_MARGIN = Duration.ofMillis(2);

    private RegionOrder() {}

    /**
     * Returns the regions that respond, nearest first, followed by the others.
     *
     * @param previous all regions, in their last order
     * @param roundTrips of the regions that respond
     */
    public static List<String> nearestFirst(List<String> previous, Map<String, Duration> roundTrips) {
        List<String> order = new ArrayList<>();
        for (String region : previous) {
            Duration own = roundTrips.get(region);
            int place = 0;
            while (place < order.size() && !overtakes(own, roundTrips.get(order.get(place)))) {
                place++;
            }
            order.add(place, region);
        }
        return List.copyOf(order);
    }

    private static boolean overtakes(@Nullable Duration own, @Nullable Duration other) {
        if (own == null || other == null) {
            return own != null;
        }
        Duration gain = other.minus(own);
        return gain.compareTo(MIN_MARGIN) > 0
                && gain.compareTo(other.multipliedBy(MARGIN_PERCENT).dividedBy(100)) > 0;
    }
}
