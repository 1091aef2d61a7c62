package dev.vt.scheduler;

import dev.vt.kernel.IdSource;
import dev.vt.scheduler.placement.Explanation;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.GroupSpec;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.InstanceView;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.SchedulerConfig;
import dev.vt.scheduler.view.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one pass of the scheduler, as a pure function. The same snapshot, config, log time and id source give the same
 * plan, regardless of the order of the snapshot's lists. Stateless and thread-safe.
 */
public final class Planner {
    private static final Comparator<Request> ORDER = Comparator.comparingInt((Request request) -> -request.priority)
            .thenComparingInt(Request::turn)
            .thenComparing(request -> !request.volumes)
            .thenComparingLong(request -> -request.memoryBytes)
            .thenComparing(Request::key);

    /**
     * @param logTime the time of the log, or the leader's clock if that is later
     * @param ids generates one {@code inst_…} per allocation
     */
    public Plan plan(Snapshot snapshot, SchedulerConfig config, Instant logTime, IdSource ids) {
        Pass pass = new Pass(snapshot, config, logTime);
        List<GroupPass> whole = snapshot.groups().stream()
                .map(group -> GroupPass.of(pass, group))
                .toList();
        StartOrder.hold(whole);
        List<RegionSplit> splits = whole.stream().map(RegionSplit::new).toList();
        List<GroupPass> groups =
                splits.stream().flatMap(split -> split.passes().stream()).toList();
        groups.forEach(GroupPass::assess);
        for (GroupPass group : groups) {
            if (group instanceof RollingPass rolling) {
                rolling.countEvictions();
            }
        }
        groups.forEach(GroupPass::demand);
        List<Action> actions = place(pass, groups, ids);
        splits.forEach(RegionSplit::settle);
        for (GroupPass group : groups) {
            if (group instanceof RollingPass rolling && group.spec != null) {
                Request request = Request.of(group, group.spec, 0);
                rolling.respread().ifPresent(placed -> actions.add(allocation(request, placed, ids.next("inst"))));
            }
        }
        pass.leavings.addAll(actions);
        pass.leavings.addAll(pass.notices);
        return new Plan(pass.leavings, pass.gaps, pass.drainBlockers, pass.wakeAt());
    }

    /**
     * Explains where an instance of the group would be placed now.
     *
     * @param replaced the instance to place again; null for an additional one
     */
    public Explanation explain(
            Snapshot snapshot,
            SchedulerConfig config,
            Instant logTime,
            GroupView group,
            GroupSpec spec,
            @Nullable InstanceView replaced) {
        Pass pass = new Pass(snapshot, config, logTime);
        GroupPass one = GroupPass.of(pass, group);
        one.assess();
        List<String> staying = new ArrayList<>(one.stayingNodes());
        if (replaced != null && one.matches(replaced) && replaced.desired() == DesiredState.RUNNING) {
            staying.remove(replaced.nodeId());
        }
        Set<String> regions = spec.inPlace() ? Set.of() : RegionSplit.allowed(pass, group, spec);
        if (group.regions().namesRegions() && !spec.inPlace()) {
            regions = Set.of(
                    replaced == null
                            ? nextRegion(group)
                            : pass.node(replaced).map(NodeView::region).orElse(""));
        }
        return pass.placer().explain(group, spec.within(regions), staying, one.avoidedNodes(), replaced);
    }

    private static String nextRegion(GroupView group) {
        Map<String, Integer> now = group.regions().shares(group.wanted());
        return group.regions().shares(group.wanted() + 1).entrySet().stream()
                .filter(share -> !share.getValue().equals(now.get(share.getKey())))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    /** Returns the replicas that are assigned to fallback regions, by group. */
    public List<Displacement> displacements(Snapshot snapshot, SchedulerConfig config, Instant logTime) {
        Pass pass = new Pass(snapshot, config, logTime);
        return snapshot.groups().stream()
                .flatMap(group -> new RegionSplit(GroupPass.of(pass, group)).displacements().stream())
                .toList();
    }

    /**
     * Places a task in a region of its process: the first named or fallback region in which it fits.
     *
     * @param task with the regions and the instances of its process
     */
    public Placement placeTask(
            Snapshot snapshot, SchedulerConfig config, Instant logTime, GroupView task, GroupSpec spec) {
        Pass pass = new Pass(snapshot, config, logTime);
        List<String> named = task.regions().ranked();
        boolean mayFallBack = !pass.availableRegions().containsAll(named);
        List<Set<String>> choices = named.isEmpty()
                ? List.of(RegionSplit.allowed(pass, task, spec))
                : Stream.concat(named.stream(), mayFallBack ? task.regions().fallback().stream() : Stream.empty())
                        .map(Set::of)
                        .toList();
        Set<String> regions = choices.stream()
                .filter(choice ->
                        pass.placer().wouldFit(task, spec.within(choice), List.of()) instanceof Placement.Placed)
                .findFirst()
                .orElse(choices.getFirst());
        return pass.placer().place(task, spec.within(regions), List.of(), Set.of());
    }

    private static List<Action> place(Pass pass, List<GroupPass> groups, IdSource ids) {
        List<Action> allocations = new ArrayList<>();
        for (Request request : requests(groups)) {
            GroupPass group = request.group;
            if (group.blocked != null) {
                continue;
            }
            switch (pass.placer().place(group.group, request.spec, group.stayingNodes(), group.avoidedNodes())) {
                case Placement.Blocked blocked -> group.blocked = blocked;
                case Placement.Placed placed -> {
                    group.placed(placed.nodeId());
                    allocations.add(allocation(request, placed, ids.next("inst")));
                }
            }
        }
        return allocations;
    }

    private static Action allocation(Request request, Placement.Placed placed, String instanceId) {
        GroupSpec spec = request.spec;
        return new Action.Allocate(
                request.key(),
                instanceId,
                placed.nodeId(),
                placed.driver(),
                spec.hash(),
                spec.releaseId(),
                spec.secretsVersionId(),
                spec.deployId(),
                placed.address(),
                placed.reserved(),
                placed.overheadBytes());
    }

    /** Returns the instances to place, by priority. Organizations of equal priority take turns, one instance each. */
    private static List<Request> requests(List<GroupPass> groups) {
        List<Request> heads = new ArrayList<>();
        for (GroupPass group : groups) {
            if (group.starts > 0 && group.spec != null) {
                heads.add(Request.of(group, group.spec, 0));
            }
        }
        heads.sort(ORDER);
        List<Request> all = new ArrayList<>();
        Map<Turn, Integer> turns = new HashMap<>();
        for (Request head : heads) {
            Turn turn = new Turn(head.priority, head.group.group.orgId());
            int next = turns.getOrDefault(turn, 0);
            for (int i = 0; i < head.group.starts; i++) {
                all.add(Request.of(head.group, head.spec, next++));
            }
            turns.put(turn, next);
        }
        all.sort(ORDER);
        return all;
    }

    private record Turn(int priority, String orgId) {}

    private record Request(GroupPass group, GroupSpec spec, int priority, int turn, boolean volumes, long memoryBytes) {
        static Request of(GroupPass group, GroupSpec spec, int turn) {
            return new Request(
                    group,
                    spec,
                    group.group.priority(),
                    turn,
                    spec.inPlace(),
                    spec.resources().memoryBytes());
        }

        GroupKey key() {
            return group.group.key();
        }
    }
}
