package dev.vt.agent.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The timings of one kind of start, by phase.
 *
 * @param start {@code cold}, {@code snapshot} or {@code standby}
 * @param restored the number of guests that reported a restore from a snapshot
 * @param load the one-minute load average after the last start
 */
record BootFigures(String start, int starts, long restored, String load, Map<String, Quantiles> phases) {
    /** Nearest-rank percentiles, in milliseconds. */
    record Quantiles(long p50, long p95, long p99) {
        static Quantiles of(List<Long> millis) {
            List<Long> sorted = millis.stream().sorted().toList();
            return new Quantiles(at(sorted, 0.50), at(sorted, 0.95), at(sorted, 0.99));
        }

        private static long at(List<Long> sorted, double quantile) {
            return sorted.get((int) Math.max(0, Math.ceil(quantile * sorted.size()) - 1));
        }
    }

    /** @param starts for each start, the milliseconds by phase */
    static BootFigures of(String start, List<Map<String, Long>> starts) throws IOException {
        Map<String, Quantiles> phases = new LinkedHashMap<>();
        for (String phase : starts.getFirst().keySet()) {
            phases.put(
                    phase,
                    Quantiles.of(starts.stream()
                            .map(each -> each.getOrDefault(phase, 0L))
                            .toList()));
        }
        long restored = starts.stream()
                .filter(each -> each.containsKey("guest.devices"))
                .count();
        String load = Files.readString(Path.of("/proc/loadavg")).split(" ")[0];
        return new BootFigures(start, starts.size(), restored, load, phases);
    }

    String text() {
        StringBuilder out =
                new StringBuilder("%s: %d starts, %d restored, load %s%n".formatted(start, starts, restored, load));
        out.append("  %-14s %8s %8s %8s   ms%n".formatted("phase", "p50", "p95", "p99"));
        phases.forEach((phase, took) ->
                out.append("  %-14s %8d %8d %8d%n".formatted(phase, took.p50(), took.p95(), took.p99())));
        return out.toString();
    }

    ObjectNode json() {
        ObjectNode out = Json.object()
                .put("start", start)
                .put("starts", starts)
                .put("restored", restored)
                .put("load", load);
        ObjectNode all = out.putObject("phases_ms");
        phases.forEach((phase, took) -> all.putObject(phase)
                .put("p50", took.p50())
                .put("p95", took.p95())
                .put("p99", took.p99()));
        return out;
    }
}
