package dev.vt.control.compute.instance.report;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The durations of the phases of one boot. Each phase lasts from the previous mark to its own.
 *
 * @param start {@code cold}, {@code snapshot} or {@code standby}
 * @param volumes the part of {@code devices} spent attaching volumes; null if the boot had no volumes or did not reach
 *     that phase
 */
record BootPhases(
        String start, Map<String, Duration> took, @Nullable Duration volumes) {
    static final List<String> MARKS =
            List.of("image", "rootfs", "devices", "vmm", "hello", "config", "started", "ready");

    /**
     * Parses the timings that a node reports.
     *
     * @param timings milliseconds since the node received the plan, by mark; marks are ignored from the first that is
     *     missing or out of order
     * @throws IllegalArgumentException if the timings are not JSON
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
