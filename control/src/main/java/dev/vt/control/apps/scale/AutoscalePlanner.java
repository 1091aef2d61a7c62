package dev.vt.control.apps.scale;

import dev.vt.manifest.ProcessSpec.Scaling;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides the number of instances of an autoscaled process from its recent load. Pure.
 *
 * <p>It works with the total load, which does not fall when instances are added, so it need not wait for them to start
 * and never adds instances twice for the same load.
 */
final class AutoscalePlanner {
    /** Longer than the heartbeat interval, so that one report alone adds no instance. */
    private static final Duration UP_AFTER = Duration.ofSeconds(6);

    private static final int DEFAULT_DOWN_AFTER_SECONDS = 300;
    /** Instances are added only above this multiple of the target, and removed only if the rest stay within the target. */
    private static final double TOLERANCE = 1.1;

    private AutoscalePlanner() {}

    /**
     * One measurement.
     *
     * @param instances the fractional number of instances that would meet every target
     * @param load describes the load that needs the most
     * @param complete false if the real load may be higher
     */
    record Demand(Instant at, double instances, String load, boolean complete) {}

    record Step(int desired, String reason) {}

    static Duration downAfter(Scaling scaling) {
        return Duration.ofSeconds(Objects.requireNonNullElse(scaling.downAfterSeconds(), DEFAULT_DOWN_AFTER_SECONDS));
    }

    /** @param cpuShareMillis that of one instance */
    static Demand demand(Scaling scaling, int cpuShareMillis, ProcessLoad load, Instant now) {
        boolean complete = load.missing() == null;
        List<Demand> demands = new ArrayList<>();
        if (scaling.targetRequests() instanceof Integer target && load.requestsInFlight() instanceof Double requests) {
            String text =
                    String.format(Locale.ROOT, "%.1f requests in flight (target: %d per instance)", requests, target);
            demands.add(new Demand(now, requests / target, text, complete));
        }
        if (scaling.targetCpuPercent() instanceof Integer percent && load.cpuMillis() instanceof Double millis) {
            double target = cpuShareMillis * percent / 100.0;
            String text = String.format(
                    Locale.ROOT, "%.2f CPU cores in use (target: %.2f per instance)", millis / 1000, target / 1000);
            demands.add(new Demand(now, millis / target, text, complete));
        }
        return demands.stream()
                .max(Comparator.comparingDouble(Demand::instances))
                .orElse(new Demand(now, 0, "", false));
    }

    /**
     * @param current 0 if a user has stopped the process, which autoscaling does not undo
     * @param history oldest first, without gaps
     */
    static Optional<Step> plan(Scaling scaling, int current, List<Demand> history) {
        if (current == 0) {
            return Optional.empty();
        }
        List<Demand> recent = covering(history, UP_AFTER);
        if (!recent.isEmpty() && recent.stream().allMatch(demand -> demand.instances() > current * TOLERANCE)) {
            return Optional.of(step(scaling, recent.getLast(), recent.getLast().load()))
                    .filter(step -> step.desired() > current);
        }
        List<Demand> window = covering(history, downAfter(scaling));
        return window.stream()
                .max(Comparator.comparingDouble(Demand::instances))
                .filter(_ -> window.stream().allMatch(Demand::complete))
                .map(peak ->
                        step(scaling, peak, "for " + downAfter(scaling).toSeconds() + " s, at most " + peak.load()))
                .filter(step -> step.desired() < current);
    }

    /** Returns the fewest of the latest measurements that span the duration; none if the history is shorter. */
    private static List<Demand> covering(List<Demand> history, Duration duration) {
        for (int first = history.size() - 1; first >= 0; first--) {
            if (!history.get(first)
                    .at()
                    .plus(duration)
                    .isAfter(history.getLast().at())) {
                return history.subList(first, history.size());
            }
        }
        return List.of();
    }

    private static Step step(Scaling scaling, Demand demand, String reason) {
        long needed = (long) Math.ceil(demand.instances());
        return new Step(
                Math.clamp(needed, scaling.min(), scaling.max()),
                needed > scaling.max() ? reason + "; limited by scaling.max" : reason);
    }
}
