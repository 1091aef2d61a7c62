package dev.vt.control.compute.placement;

import dev.vt.control.compute.instance.EnvSelection;
import dev.vt.control.compute.instance.GroupFacts;
import dev.vt.control.compute.instance.InstanceQueries;
import dev.vt.control.compute.instance.StartChecks;
import dev.vt.control.compute.policy.SchedulerSettings;
import dev.vt.control.compute.workload.RunSettings;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.kernel.IdSource;
import dev.vt.scheduler.Gap;
import dev.vt.scheduler.Plan;
import dev.vt.scheduler.Planner;
import dev.vt.scheduler.deploy.StartFailure;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.GroupSpec;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.InstanceStatus;
import dev.vt.scheduler.view.InstanceView;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.RestartPolicy;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Computes the {@link GroupStatus} of each process. It runs the planner and discards the actions, so users see the same
 * reasons as the scheduler. Thread-safe.
 */
public final class GroupStatuses {
    /** The actions are discarded, so their ids need not be unique. */
    private static final IdSource PLACEHOLDER_IDS = prefix -> prefix + "_none";

    private final StateReader state;
    private final SnapshotReader snapshots;
    private final Clock clock;
    private final SchedulerSettings settings;
    private final Planner planner = new Planner();

    GroupStatuses(StateReader state, SnapshotReader snapshots, Clock clock, SchedulerSettings settings) {
        this.state = state;
        this.snapshots = snapshots;
        this.clock = clock;
        this.settings = settings;
    }

    /** Returns the statuses sorted by process type. Omits groups that have neither a spec nor instances. */
    public List<GroupStatus> ofEnv(String envId) {
        return state.read(handle -> of(handle, snapshots.env(handle, envId)));
    }

    /** Returns what the process is set to run with; empty if it is not deployed. */
    public Optional<RunSettings> runSettings(GroupKey key) {
        return state.read(handle -> InstanceQueries.runSettings(handle, key.envId(), key.processType()));
    }

    /** Like {@link #ofEnv}, by environment id. The nodes are read once for all of them. */
    public Map<String, List<GroupStatus>> ofEnvs(Set<String> envIds) {
        return state.read(handle -> of(handle, snapshots.read(handle, EnvSelection.of(envIds)))).stream()
                .collect(Collectors.groupingBy(status -> status.key().envId()));
    }

    public List<GroupStatus> of(Handle handle, PlannerInput input) {
        Instant now = clock.instant().isAfter(input.logTime()) ? clock.instant() : input.logTime();
        Plan plan = planner.plan(input.snapshot(), settings.get(), now, PLACEHOLDER_IDS);
        Map<GroupKey, Gap> gaps = new HashMap<>();
        plan.gaps().forEach(gap -> gaps.put(gap.group(), gap));
        Map<String, NodeOutage> outages = NodeOutage.all(handle);
        List<GroupStatus> out = new ArrayList<>();
        for (GroupView group : input.snapshot().groups()) {
            if (group.spec() == null && group.instances().isEmpty()) {
                continue;
            }
            out.add(status(handle, input, group, Optional.ofNullable(gaps.get(group.key())), outages, now));
        }
        return out;
    }

    private static GroupStatus status(
            Handle handle,
            PlannerInput input,
            GroupView group,
            Optional<Gap> gap,
            Map<String, NodeOutage> outages,
            Instant now) {
        GroupFacts facts = input.groups().get(group.key());
        int ready = 0;
        int completed = 0;
        int exited = 0;
        int old = 0;
        int starting = 0;
        List<NodeOutage> unknown = new ArrayList<>();
        for (InstanceView instance : group.instances()) {
            boolean matching = group.spec() != null && group.spec().hash().equals(instance.specHash());
            boolean wanted = matching && instance.desired() == DesiredState.RUNNING;
            if (wanted && instance.status() == InstanceStatus.STOPPED) {
                boolean finished = group.spec() != null && group.spec().restart() != RestartPolicy.ALWAYS;
                completed += finished && !instance.exitedWithError() ? 1 : 0;
                exited += finished && instance.exitedWithError() ? 1 : 0;
            } else if (wanted && countsAsReady(group.spec(), instance, now)) {
                NodeOutage outage = outages.get(instance.nodeId());
                if (outage == null) {
                    ready++;
                } else {
                    unknown.add(outage);
                }
            } else if (wanted && instance.status() != InstanceStatus.FAILED) {
                starting++;
            } else if ((!matching || group.wanted() == 0) && countsAsRunning(input, instance)) {
                old++;
            }
        }
        Optional<StartFailure> failure = ready + unknown.size() + completed >= group.wanted()
                ? Optional.empty()
                : StartChecks.read(handle, group).flatMap(check -> check.failure(Instant.EPOCH, now));
        if (exited > 0 && failure.isPresent()) {
            // The scheduler has nothing left to do for such an instance, so its own reason would suggest progress.
            StartFailure why = failure.get();
            gap = Optional.of(
                    new Gap(group.key(), why.reason(), why.detail(), true, group.wanted(), ready, ready + starting));
        }
        return new GroupStatus(
                group.key(),
                group.wanted(),
                ready,
                completed,
                old,
                starting,
                List.copyOf(unknown),
                facts == null ? null : facts.releaseId(),
                facts == null ? null : facts.deployId(),
                group.spec() == null ? null : group.spec().hash(),
                gap,
                failure);
    }

    private static boolean countsAsReady(@Nullable GroupSpec spec, InstanceView instance, Instant now) {
        if (spec == null) {
            return false;
        }
        return instance.readySince() != null
                && !instance.readySince()
                        .plusSeconds(spec.rollout().minReadySeconds())
                        .isAfter(now);
    }

    /**
     * Whether the instance still counts as running. One that was told to stop on a lost node does not: that node may
     * never report. Nor does one in an unreachable region, which is replaced when the region returns.
     */
    private static boolean countsAsRunning(PlannerInput input, InstanceView instance) {
        if (input.snapshot().node(instance.nodeId()).map(NodeView::cutOff).orElse(false)) {
            return false;
        }
        boolean lost = input.snapshot().lost(instance.nodeId());
        return instance.status() != InstanceStatus.STOPPED && !(lost && instance.desired() == DesiredState.STOPPED);
    }
}
