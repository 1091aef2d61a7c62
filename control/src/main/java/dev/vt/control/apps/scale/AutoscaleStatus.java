package dev.vt.control.apps.scale;

import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.ProcessSpec.Scaling;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The member {@code autoscale} of a process in the API; {@code scale.yaml} describes the fields.
 *
 * @param changes newest first
 */
record AutoscaleStatus(
        @Nullable Integer targetRequests,
        @Nullable Integer targetCpuPercent,
        long downAfterSeconds,
        @Nullable Double requestsInFlight,
        @Nullable Double cpuMillis,
        String summary,
        List<Change> changes) {

    record Change(Instant changedAt, int previous, int desired, String reason) {}

    static AutoscaleStatus of(ProcessSpec process, int current, ProcessLoad load, List<Change> changes) {
        Scaling scaling = process.scaling();
        return new AutoscaleStatus(
                scaling.targetRequests(),
                scaling.targetCpuPercent(),
                AutoscalePlanner.downAfter(scaling).toSeconds(),
                load.requestsInFlight(),
                load.cpuMillis(),
                current == 0 ? "paused while the process is scaled to 0" : summary(process, load),
                changes);
    }

    private static String summary(ProcessSpec process, ProcessLoad load) {
        Demand demand = Demand.of(process.scaling(), process.resources().cpuMillis(), load, Instant.EPOCH);
        if (demand.load().isEmpty()) {
            return "the load is unknown: " + load.missing();
        }
        if (demand.milliInstances() > 1000L * process.scaling().max()) {
            return demand.load() + "; limited by scaling.max";
        }
        return demand.complete() ? demand.load() : demand.load() + "; not scaling down: " + load.missing();
    }
}
