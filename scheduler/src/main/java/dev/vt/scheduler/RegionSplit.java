package dev.vt.scheduler;

import dev.vt.scheduler.GroupPass.Missing;
import dev.vt.scheduler.placement.HomeRegions;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.GroupSpec;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.InstanceView;
import dev.vt.scheduler.view.NodeView;
import dev.vt.scheduler.view.Reasons;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Splits a group that names regions into one pass per region. No state is stored: a fallback copy is an instance beyond the share
 * of its region. Two kinds of instances are left out of the passes, so that nothing happens to them:
 *
 * <ul>
 * <li>those of an unreachable region, which may still be serving;
 * <li>ready instances beyond the target of their region, as long as another region has too few ready ones.
 * </ul>
 *
 * <p>Used by the planning thread only.
 */
final class RegionSplit {
    private final Pass pass;
    private final GroupPass whole;
    private final GroupView group;
    private final Map<String, Part> parts = new TreeMap<>();
    private final List<GroupPass> passes = new ArrayList<>();
    private final List<Displacement> displacements = new ArrayList<>();
    /** What the instances that are in no pass add to the group's standing. */
    private Standing outside = new Standing(null, 0, 0);

    /** The group's instances in one region. */
    private final class Part {
        final String region;
        final List<InstanceView> instances = new ArrayList<>();
        int share;
        /** The share, plus the copies that the region hosts, minus those that others host for it. */
        int target;

        Part(String region) {
            this.region = region;
        }

        boolean isAvailable() {
            return pass.availableRegions().contains(region);
        }

        boolean isUnreachable() {
            return !isAvailable() && pass.cutOffRegions().contains(region);
        }

        int running() {
            return (int) instances.stream()
                    .filter(instance -> instance.desired() == DesiredState.RUNNING)
                    .count();
        }

        List<InstanceView> ready() {
            return instances.stream()
                    .filter(instance -> instance.desired() == DesiredState.RUNNING
                            && !pass.lost(instance)
                            && !isCutOff(instance)
                            && whole.countsAsReady(instance))
                    .toList();
        }
    }

    RegionSplit(GroupPass whole) {
        this.pass = whole.pass;
        this.whole = whole;
        this.group = whole.group;
        GroupSpec spec = whole.spec;
        boolean named = group.regions().namesRegions();
        // Volumes pin a process to their node.
        if (spec == null
                || whole.wanted == 0
                || spec.inPlace()
                || spec.sharesVolumes()
                || !(named || pass.snapshot.hasRegions())) {
            passes.add(whole);
        } else if (named && whole instanceof RollingPass) {
            split(spec);
        } else {
            addPass(group.part(
                    spec.within(allowed(pass, group, spec)), whole.wanted, group.instances(), group.failures()));
        }
    }

    /** Returns the regions in which an instance of the group may start while all regions are available; empty for all. */
    static Set<String> allowed(Pass pass, GroupView group, GroupSpec spec) {
        if (group.regions().namesRegions()) {
            return group.regions().counts().keySet();
        }
        return HomeRegions.of(pass.snapshot, pass.config, spec.placement(), group.instances());
    }

    List<GroupPass> passes() {
        return passes;
    }

    List<Displacement> displacements() {
        return displacements;
    }

    /** Settles the passes and reports their combined standing. */
    void settle() {
        Standing total = new Standing(null, 0, 0);
        for (GroupPass each : passes) {
            total = total.plus(located(each, each.settle()));
        }
        total.plus(outside).report(pass, group);
    }

    /** Adds the region to the reason of a pass that is restricted to one. */
    private static Standing located(GroupPass part, Standing standing) {
        Missing missing = standing.missing();
        Set<String> regions =
                part.spec == null ? Set.of() : part.spec.placement().regions();
        String where = HomeRegions.describe(regions);
        return missing == null || part.held != null || missing.detail().contains(where)
                ? standing
                : new Standing(
                        new Missing(missing.reason(), where + ": " + missing.detail(), missing.blocked()),
                        standing.ready(),
                        standing.matching());
    }

    private void split(GroupSpec spec) {
        group.regions().shares(whole.wanted).forEach((region, share) -> {
            part(region).share = share;
            part(region).target = share;
        });
        whole.instances.forEach(
                instance -> part(regionOf(instance.nodeId())).instances.add(instance));
        List<Part> fallbacks = group.regions().fallback().stream()
                .map(this::part)
                .filter(Part::isAvailable)
                .toList();
        for (Part part : parts.values()) {
            if (!part.isAvailable() && !fallbacks.isEmpty()) {
                displace(part, fallbacks, spec);
            }
            if (part.isUnreachable()) {
                leaveAlone(part);
            }
        }
        retainSurplus();
        for (Part part : parts.values()) {
            addPass(group.part(
                    spec.within(Set.of(part.region)),
                    part.target,
                    part.instances,
                    group.failures().stream()
                            .filter(failure -> regionOf(failure.nodeId()).equals(part.region))
                            .toList()));
        }
    }

    /** Copies that exist stay where they are. The others go to the first fallback region that can take one. */
    private void displace(Part from, List<Part> fallbacks, GroupSpec spec) {
        for (Part to : fallbacks) {
            assign(from, to, Math.min(from.target, to.running() - to.target));
        }
        if (from.target > 0) {
            Part to = fallbacks.stream()
                    .filter(part -> pass.placer().wouldFit(group, spec.within(Set.of(part.region)), List.of())
                            instanceof Placement.Placed)
                    .findFirst()
                    .orElse(fallbacks.getFirst());
            assign(from, to, from.target);
        }
    }

    private void assign(Part from, Part to, int count) {
        if (count > 0) {
            displacements.add(new Displacement(
                    group.key(),
                    from.region,
                    to.region,
                    count,
                    Math.clamp(to.ready().size() - to.target, 0, count)));
            from.target -= count;
            to.target += count;
        }
    }

    private void leaveAlone(Part part) {
        part.instances.removeIf(
                instance -> instance.desired() == DesiredState.RUNNING && isCutOff(instance) && !pass.lost(instance));
        if (part.share > 0) {
            boolean stranded = part.target > 0;
            String consequence = !stranded
                    ? "its replicas are assigned to a fallback region"
                    : group.regions().fallback().isEmpty()
                            ? "the process has no fallback"
                            : "no fallback region is available";
            Missing missing = new Missing(
                    Reasons.REGION_UNREACHABLE, "region " + part.region + " is unreachable; " + consequence, stranded);
            outside = outside.plus(new Standing(missing, 0, 0));
        }
        part.target = 0;
    }

    /** Retains old versions first, so that a region's own rollout continues. */
    private void retainSurplus() {
        int shortage = parts.values().stream()
                .filter(Part::isAvailable)
                .mapToInt(part -> Math.max(0, part.target - part.ready().size()))
                .sum();
        for (Part part : parts.values()) {
            List<InstanceView> ready = part.ready();
            List<InstanceView> retained = ready.stream()
                    .sorted(Comparator.comparing(whole::matches)
                            .thenComparing(InstanceView::id, Comparator.reverseOrder()))
                    .limit(Math.clamp(ready.size() - part.target, 0, shortage))
                    .toList();
            part.instances.removeAll(retained);
            shortage -= retained.size();
            outside = outside.plus(new Standing(null, retained.size(), 0));
        }
    }

    private void addPass(GroupView view) {
        GroupPass added = GroupPass.of(pass, view);
        added.held = whole.held;
        passes.add(added);
    }

    private Part part(String region) {
        return parts.computeIfAbsent(region, Part::new);
    }

    private String regionOf(String nodeId) {
        return pass.snapshot.node(nodeId).map(NodeView::region).orElse("");
    }

    private boolean isCutOff(InstanceView instance) {
        return pass.node(instance).map(NodeView::cutOff).orElse(false);
    }
}
