package dev.vt.control.compute.placement;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How long the phases of one boot took (runtime.md §14): each from the mark before it to its own.
 *
 * @param start {@code cold}, {@code snapshot} or {@code standby}
 * @param volumes the part of {@code devices} that went to volumes; null if the boot had none, or did not come so far
 */
record BootPhases(
        String start, Map<String, Duration> took, @Nullable Duration volumes) {
    private static final List<String> MARKS =
            List.of("image", "rootfs", "devices", "vmm", "hello", "config", "started", "ready");

    /**
     * @param timings as a node sends them: milliseconds since the plan, by mark; from the first that is missing or out of order none counts
     * @throws IllegalArgumentException if they are no JSON
     */
    static BootPhases parse(byte[] timings) {
        JsonNode marks = Json.parse(timings);
        Map<String, Duration> took = new HashMap<>();
        int before = 0;
        for (String mark : MARKS) {
            int at = marks.path(mark).asInt(-1);
            if (at < before) {
                break;
            }
            took.put(mark, Duration.ofMillis(at - before));
            before = at;
        }
        String start = marks.has("standby") ? "standby" : marks.has("restored") ? "snapshot" : "cold";
        long volumes =
                (long) marks.path("volumes").asInt(-1) - marks.path("rootfs").asInt();
        boolean attached = took.containsKey("rootfs") && volumes >= 0;
        return new BootPhases(start, Map.copyOf(took), attached ? Duration.ofMillis(volumes) : null);
    }
}
