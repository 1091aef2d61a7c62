package dev.vt.control.apps.scale;

import dev.vt.manifest.ProcessSpec.Scaling;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * One measurement.
 *
 * @param milliInstances the instances that would meet every target, in thousandths
 * @param load describes the load that needs the most
 * @param complete false if the real load may be higher
 */
record Demand(Instant at, long milliInstances, String load, boolean complete) {

    /** @param cpuShareMillis that of one instance */
    static Demand of(Scaling scaling, int cpuShareMillis, ProcessLoad load, Instant now) {
        boolean complete = load.missing() == null;
        List<Demand> demands = new ArrayList<>();
        if (scaling.targetRequests() instanceof Integer target && load.requestsInFlight() instanceof Double requests) {
            String text =
                    String.format(Locale.ROOT, "%.1f requests in flight (target: %d per instance)", requests, target);
            demands.add(new Demand(now, Math.round(1000 * requests / target), text, complete));
        }
        if (scaling.targetCpuPercent() instanceof Integer percent && load.cpuMillis() instanceof Double millis) {
            double target = cpuShareMillis * percent / 100.0;
            String text = String.format(
                    Locale.ROOT, "%.2f CPU cores in use (target: %.2f per instance)", millis / 1000, target / 1000);
            demands.add(new Demand(now, Math.round(1000 * millis / target), text, complete));
        }
        return demands.stream()
                .max(Comparator.comparingLong(Demand::milliInstances))
                .orElse(new Demand(now, 0, "", false));
    }
}
