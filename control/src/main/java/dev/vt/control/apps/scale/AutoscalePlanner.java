package dev.vt.control.apps.scale;

import dev.vt.manifest.ProcessSpec.Scaling;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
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
    private static final long TOLERANCE_PER_MILLE = 1100;

    private AutoscalePlanner() {}

    record Step(int desired, String reason) {}

    static Duration downAfter(Scaling scaling) {
        return Duration.ofSeconds(Objects.requireNonNullElse(scaling.downAfterSeconds(), DEFAULT_DOWN_AFTER_SECONDS));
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
        if (!recent.isEmpty()
                && recent.stream().allMatch(demand -> demand.milliInstances() > current * TOLERANCE_PER_MILLE)) {
            return Optional.of(step(scaling, recent.getLast(), recent.getLast().load()))
                    .filter(step -> step.desired() > current);
        }
        List<Demand> window = covering(history, downAfter(scaling));
        return window.stream()
                .max(Comparator.comparingLong(Demand::milliInstances))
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
        long needed = Math.ceilDiv(demand.milliInstances(), 1000);
        return new Step(
                Math.clamp(needed, scaling.min(), scaling.max()),
                needed > scaling.max() ? reason + "; limited by scaling.max" : reason);
    }
}
