package dev.vt.control.compute.usage;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The requests per second that one or more edges send to each instance.
 *
 * @param byInstance omits instances without traffic
 */
public record RequestRates(Map<String, Double> byInstance) {
    public RequestRates {
        byInstance = Map.copyOf(byInstance);
    }

    /** Returns the sum of the rates in these edge heartbeats, or empty if none of them has rates. */
    static Optional<RequestRates> ofEdges(Collection<JsonNode> observed) {
        return sum(observed.stream()
                .flatMap(edge ->
                        UsageReports.read(edge, UsageReports.Edge.class)
                                .map(UsageReports.Edge::requestsPerSecond)
                                .stream())
                .map(RequestRates::new)
                .toList());
    }

    /** Returns empty if there are no parts: the rates are then unknown, not zero. */
    static Optional<RequestRates> sum(List<RequestRates> parts) {
        Map<String, Double> sums = new HashMap<>();
        parts.forEach(part -> part.byInstance.forEach((instanceId, rate) -> sums.merge(instanceId, rate, Double::sum)));
        return parts.isEmpty() ? Optional.empty() : Optional.of(new RequestRates(sums));
    }

    double of(String instanceId) {
        return byInstance.getOrDefault(instanceId, 0.0);
    }
}
