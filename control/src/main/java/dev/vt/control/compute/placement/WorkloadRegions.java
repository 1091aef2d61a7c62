package dev.vt.control.compute.placement;

import dev.vt.control.compute.instance.GroupReader;
import dev.vt.control.compute.policy.Policies;
import dev.vt.control.compute.policy.SchedulerSettings;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.apply.LogHead;
import dev.vt.manifest.ProcessSpec;
import dev.vt.scheduler.Displacement;
import dev.vt.scheduler.Planner;
import dev.vt.scheduler.placement.HomeRegions;
import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.PlacementRules;
import dev.vt.scheduler.view.Snapshot;
import java.util.List;
import java.util.Set;

/** Answers in which regions workloads belong, by the scheduler's rules. An empty set means any. Thread-safe. */
public final class WorkloadRegions {
    private final StateReader state;
    private final SnapshotReader snapshots;
    private final SchedulerSettings settings;

    WorkloadRegions(StateReader state, SnapshotReader snapshots, SchedulerSettings settings) {
        this.state = state;
        this.snapshots = snapshots;
        this.settings = settings;
    }

    /** All groups and nodes at one time, with the replicas that are assigned to fallback regions. */
    public record Census(Snapshot snapshot, List<Displacement> displacements, String defaultRegion) {}

    public Census census() {
        PlannerInput input = state.read(snapshots::all);
        Snapshot snapshot = input.snapshot();
        return new Census(
                snapshot,
                new Planner().displacements(snapshot, settings.get(), input.logTime()),
                HomeRegions.defaultRegion(snapshot.nodes(), settings.get()));
    }

    /** Returns the region of a new workload that has no rules. */
    public Set<String> byDefault() {
        return hasRegions()
                ? state.read(handle -> HomeRegions.of(
                        snapshots.nodes(handle, LogHead.read(handle).logTime()),
                        settings.get(),
                        PlacementRules.NONE,
                        Set.of()))
                : Set.of();
    }

    /** Returns the regions that a process names, or else those in which it runs or would start. */
    public Set<String> of(String envId, ProcessSpec process) {
        if (process.regions().namesRegions() || !hasRegions()) {
            return process.regions().counts().keySet();
        }
        return state.read(handle -> {
            Snapshot snapshot = snapshots.env(handle, envId).snapshot();
            return HomeRegions.of(
                    snapshot,
                    settings.get(),
                    GroupReader.placement(
                            process.placement(),
                            Policies.read(handle).named(process.placement().policy())),
                    snapshot.group(new GroupKey(envId, process.name()))
                            .map(GroupView::instances)
                            .orElse(List.of()));
        });
    }

    private boolean hasRegions() {
        return state.read(Nodes::all).stream().anyMatch(node -> !node.region().isEmpty());
    }
}
