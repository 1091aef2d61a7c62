package dev.vt.control.compute.usage;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The requests that one or more edges send to each instance. The maps omit instances without traffic.
 *
 * @param byInstance requests per second
 * @param inFlight the average number of open requests
 * @param inFlightEdges the ids of the edges that report that number; older ones do not
 */
public record RequestRates(Map<String, Double> byInstance, Map<String, Double> inFlight, Set<String> inFlightEdges) {
    public RequestRates {
        byInstance = Map.copyOf(byInstance);
        inFlight = Map.copyOf(inFlight);
        inFlightEdges = Set.copyOf(inFlightEdges);
    }

    /**
     * Returns the sum of the rates in these edge heartbeats, or empty if none of them has rates.
     *
     * @param observed by edge id
     */
    static Optional<RequestRates> ofEdges(Map<String, JsonNode> observed) {
        List<RequestRates> parts = new ArrayList<>();
        observed.forEach((edgeId, heartbeat) -> UsageReports.read(heartbeat, UsageReports.Edge.class)
                .ifPresent(edge -> {
                    if (edge.requestsPerSecond() != null) {
                        parts.add(
                                edge.requestsInFlight() == null
                                        ? new RequestRates(edge.requestsPerSecond(), Map.of(), Set.of())
                                        : new RequestRates(
                                                edge.requestsPerSecond(), edge.requestsInFlight(), Set.of(edgeId)));
                    }
                }));
        return sum(parts);
    }

    /** Returns empty if there are no parts: the rates are then unknown, not zero. */
    static Optional<RequestRates> sum(List<RequestRates> parts) {
        Map<String, Double> rates = new HashMap<>();
        Map<String, Double> inFlight = new HashMap<>();
        Set<String> edges = new HashSet<>();
        for (RequestRates part : parts) {
            part.byInstance.forEach((instanceId, rate) -> rates.merge(instanceId, rate, Double::sum));
            // An edge that has just moved to another server is briefly known to both.
            if (Collections.disjoint(edges, part.inFlightEdges)) {
                part.inFlight.forEach((instanceId, open) -> inFlight.merge(instanceId, open, Double::sum));
                edges.addAll(part.inFlightEdges);
            }
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(new RequestRates(rates, inFlight, edges));
    }

    double of(String instanceId) {
        return byInstance.getOrDefault(instanceId, 0.0);
    }
}
