package dev.vt.kernel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The CPUs that a driver gives its guests on one node. Agents report them in their heartbeats.
 *
 * @param plain what a guest sees by default
 * @param nestedFeatures what a guest with nested virtualization sees in addition; empty if the node does not support it
 */
@JsonNaming(SnakeCaseStrategy.class)
public record GuestCpus(GuestCpu plain, List<String> nestedFeatures) {
    /** The member of a node's observed state that has them by driver name. */
    public static final String OBSERVED = "guest_cpus";

    public GuestCpus {
        nestedFeatures = List.copyOf(nestedFeatures);
    }

    /** Reads the JSON form of this record; empty if it is something else. */
    public static Optional<GuestCpus> parse(JsonNode json) {
        return json.path("plain").isObject()
                ? Optional.of(
                        new GuestCpus(GuestCpu.parse(json.path("plain")), GuestCpu.names(json.path("nested_features"))))
                : Optional.empty();
    }

    public GuestCpu of(boolean nested) {
        return nested
                ? new GuestCpu(
                        plain.model(),
                        Stream.concat(plain.features().stream(), nestedFeatures.stream())
                                .toList())
                : plain;
    }
}
