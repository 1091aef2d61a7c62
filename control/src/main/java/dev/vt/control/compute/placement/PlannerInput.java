package dev.vt.control.compute.placement;

import dev.vt.control.compute.instance.GroupFacts;
import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.Snapshot;
import java.time.Instant;
import java.util.Map;

/**
 * A snapshot for the planner, with the row versions and log position of the transaction that read it.
 *
 * @param logTime the running maximum of proposed event times
 * @param eventId the newest event that the snapshot reflects
 */
public record PlannerInput(Snapshot snapshot, Map<GroupKey, GroupFacts> groups, Instant logTime, long eventId) {
    public PlannerInput {
        groups = Map.copyOf(groups);
    }
}
