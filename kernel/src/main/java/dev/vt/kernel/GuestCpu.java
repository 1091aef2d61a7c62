package dev.vt.kernel;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The CPU that a guest sees. A running guest can move to a CPU of the same model that has at least its features, because
 * the others can be hidden. Nodes enforce this rule, and placement predicts it.
 *
 * @param model for display and comparison, such as {@code AuthenticAMD family 25 model 1 stepping 1}
 * @param features by the VMM's names; sorted
 */
public record GuestCpu(String model, List<String> features) {
    private static final int MAX_NAMED = 8;

    public GuestCpu {
        features = features.stream().sorted().distinct().toList();
    }

    /** Reads the JSON form of this record. Unknown members are ignored, and missing ones are empty. */
    public static GuestCpu parse(JsonNode json) {
        return new GuestCpu(json.path("model").asText(), names(json.path("features")));
    }

    static List<String> names(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    /** Returns the features of this CPU that the other one lacks. */
    public List<String> featuresNotIn(GuestCpu other) {
        Set<String> theirs = Set.copyOf(other.features);
        return features.stream().filter(feature -> !theirs.contains(feature)).toList();
    }

    /** Returns why a guest that runs on this CPU cannot resume on the target's; empty if it can. */
    public Optional<String> obstacleOn(GuestCpu target) {
        if (!model.equals(target.model)) {
            return Optional.of("the VM runs on the CPU " + model + ", and the target has " + target.model);
        }
        List<String> missing = featuresNotIn(target);
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("the target lacks the CPU features "
                + missing.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (missing.size() > MAX_NAMED ? " and " + (missing.size() - MAX_NAMED) + " more" : ""));
    }
}
