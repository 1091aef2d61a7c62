package dev.vt.control.compute.placement;

import dev.vt.control.compute.policy.SchedulerSettings;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.scheduler.Action;
import dev.vt.scheduler.Plan;
import dev.vt.scheduler.Planner;
import dev.vt.scheduler.placement.Explanation;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.GroupSpec;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.InstanceStatus;
import dev.vt.scheduler.view.InstanceView;
import dev.vt.scheduler.view.Reasons;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers questions about the placement of instances by running the planner and discarding its actions. Thread-safe. */
public final class InstancePlacements {
    private final StateReader state;
    private final SnapshotReader snapshots;
    private final SchedulerSettings settings;
    private final Clock clock;
    private final Planner planner = new Planner();

    InstancePlacements(StateReader state, SnapshotReader snapshots, SchedulerSettings settings, Clock clock) {
        this.state = state;
        this.snapshots = snapshots;
        this.settings = settings;
        this.clock = clock;
    }

    /** @param nodeId the node of the instance that was placed again; null for an additional instance */
    public record Explained(
            GroupKey group, GroupSpec spec, @Nullable String nodeId, Explanation explanation) {}

    /**
     * An instance that is still on a draining node.
     *
     * @param blocked null if it is being replaced or stopped
     */
    public record Remaining(String instanceId, GroupKey group, Placement.@Nullable Blocked blocked) {}

    /** Explains where an additional instance would go. Empty if the process has no release. */
    public Optional<Explained> ofProcess(GroupKey key) {
        PlannerInput input = state.read(snapshots::all);
        return input.snapshot().group(key).flatMap(group -> explain(input, group, null));
    }

    /** Explains where the instance would go if it were placed again. Empty if it has finished or belongs to a task. */
    public Optional<Explained> ofInstance(String instanceId) {
        PlannerInput input = state.read(snapshots::all);
        for (GroupView group : input.snapshot().groups()) {
            for (InstanceView instance : group.instances()) {
                if (instance.id().equals(instanceId) && instance.status() != InstanceStatus.STOPPED) {
                    return explain(input, group, instance);
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Explained> explain(PlannerInput input, GroupView group, @Nullable InstanceView instance) {
        return Optional.ofNullable(group.spec())
                .map(spec -> new Explained(
                        group.key(),
                        spec,
                        instance == null ? null : instance.nodeId(),
                        planner.explain(input.snapshot(), settings.get(), now(input), group, spec, instance)));
    }

    public List<Remaining> remainingOn(String nodeId) {
        PlannerInput input = state.read(snapshots::all);
        Plan plan = planner.plan(input.snapshot(), settings.get(), now(input), prefix -> prefix + "_none");
        List<Remaining> remaining = new ArrayList<>();
        for (GroupView group : input.snapshot().groups()) {
            for (InstanceView instance : group.instances()) {
                if (instance.nodeId().equals(nodeId) && instance.status() != InstanceStatus.STOPPED) {
                    remaining.add(new Remaining(instance.id(), group.key(), obstacle(plan, group, instance)));
                }
            }
        }
        return remaining;
    }

    private static Placement.@Nullable Blocked obstacle(Plan plan, GroupView group, InstanceView instance) {
        boolean leaves = instance.desired() != DesiredState.RUNNING
                || plan.actions().stream()
                        .anyMatch(action -> action instanceof Action.SetDesiredState set
                                && set.instanceId().equals(instance.id()));
        if (leaves) {
            return null;
        }
        if (!instance.volumeIds().isEmpty()) {
            return new Placement.Blocked(
                    Reasons.DRAIN_BLOCKED_STATEFUL,
                    "its volumes are on this node: " + String.join(", ", instance.volumeIds()));
        }
        return plan.gaps().stream()
                .filter(gap -> gap.group().equals(group.key()) && gap.blocked())
                .map(gap -> new Placement.Blocked(gap.reason(), gap.detail()))
                .findFirst()
                .orElse(null);
    }

    /** Returns the processes whose desired release names the policy. */
    public List<GroupKey> using(String policy) {
        return state.read(snapshots::all).snapshot().groups().stream()
                .filter(group -> !group.envDeleted()
                        && group.spec() != null
                        && group.spec().placement().policy().name().equals(policy))
                .map(GroupView::key)
                .toList();
    }

    private Instant now(PlannerInput input) {
        Instant now = clock.instant();
        return now.isAfter(input.logTime()) ? now : input.logTime();
    }
}
