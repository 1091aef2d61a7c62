package dev.vt.scheduler;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The decisions of a pass.
 *
 * @param actions stops first, then allocations, then notices; each part in a fixed order
 * @param gaps the groups that differ from their desired state, sorted by key
 * @param drainBlockers sorted by node and instance
 * @param wakeAt when the plan may change without any event
 */
public record Plan(List<Action> actions, List<Gap> gaps, List<DrainBlocker> drainBlockers, Optional<Instant> wakeAt) {
    public Plan {
        actions = List.copyOf(actions);
        gaps = List.copyOf(gaps);
        drainBlockers = List.copyOf(drainBlockers);
    }
}
