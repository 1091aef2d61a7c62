package dev.vt.control.compute.instance;

import dev.vt.api.node.WorkloadSpec;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.scheduler.view.GroupKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a {@code groups} row that the planner does not see but that appending its actions requires.
 *
 * @param mounts the mounts of the process type, by ascending volume id
 */
public record GroupFacts(
        GroupKey key,
        Owner owner,
        @Nullable String releaseId,
        @Nullable String deployId,
        long deployEventId,
        long lastEventId,
        List<WorkloadSpec.Mount> mounts) {
    public GroupFacts {
        mounts = List.copyOf(mounts);
    }

    public AggregateKey env() {
        return new AggregateKey("env", key.envId());
    }

    /** Returns the precondition that neither the group nor its instances have changed since the row was read. */
    public Precondition unchanged() {
        return new Precondition.Row("groups", key.envId() + "/" + key.processType(), lastEventId);
    }
}
