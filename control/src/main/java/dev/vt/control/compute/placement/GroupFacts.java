package dev.vt.control.compute.placement;

import dev.vt.api.node.WorkloadSpec;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.scheduler.view.GroupKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a row of {@code groups} says beside what the planner sees.
 *
 * @param mounts of its process type, by ascending volume id
 */
record GroupFacts(
        GroupKey key,
        Owner owner,
        @Nullable String releaseId,
        @Nullable String deployId,
        long deployEventId,
        long lastEventId,
        List<WorkloadSpec.Mount> mounts) {
    GroupFacts {
        mounts = List.copyOf(mounts);
    }

    AggregateKey env() {
        return new AggregateKey("env", key.envId());
    }

    /** Nothing happened to the group or its instances since it was read. */
    Precondition unchanged() {
        return new Precondition.Row("groups", key.envId() + "/" + key.processType(), lastEventId);
    }
}
