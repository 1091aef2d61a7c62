package dev.vt.overlay.mesh;

import dev.vt.api.node.NodeNetwork.Region;
import dev.vt.kernel.RegionOrder;
import dev.vt.kernel.RoundTrip;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Orders a plan's regions by what the mesh has measured, so that a node needs no server to leave a region that is cut off. Pure. */
public final class NearestRegions {
    private NearestRegions() {}

    /**
     * Returns the node's own region, then those with a peer that is up, nearest first, and then the others.
     *
     * @param planned the node's own region first
     * @param previous the last result
     */
    public static List<Region> order(List<Region> planned, List<Region> previous, List<PeerView> peers) {
        if (planned.isEmpty()) {
            return planned;
        }
        Map<String, Region> others = new LinkedHashMap<>();
        Map<String, Duration> roundTrips = new HashMap<>();
        for (Region region : planned.subList(1, planned.size())) {
            others.put(region.name(), region);
            roundTrip(region, peers).ifPresent(time -> roundTrips.put(region.name(), time));
        }
        List<String> names = Stream.concat(
                        previous.stream().map(Region::name).filter(others::containsKey), others.keySet().stream())
                .distinct()
                .toList();
        return Stream.concat(
                        Stream.of(planned.getFirst()),
                        RegionOrder.nearestFirst(names, roundTrips).stream().map(others::get))
                .toList();
    }

    private static Optional<Duration> roundTrip(Region region, List<PeerView> peers) {
        return RoundTrip.median(peers.stream()
                .filter(peer -> peer.state().equals("up") && region.nodeIds().contains(peer.nodeId()))
                .flatMap(peer -> Stream.ofNullable(peer.smoothedRttMicros()))
                .map(micros -> Duration.of(micros, ChronoUnit.MICROS))
                .toList());
    }
}
