package dev.vt.control.deploy.rollout;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.desired.DesiredProcess;
import dev.vt.control.apps.desired.DesiredRelease;
import dev.vt.control.apps.release.Release;
import dev.vt.control.apps.release.ReleaseImages;
import dev.vt.control.compute.workload.RunSettings;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.network.route.Route;
import dev.vt.control.network.route.RouteAction;
import dev.vt.control.network.route.RouteDefinition;
import dev.vt.control.network.route.RoutePlanner;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.VolumeAction;
import dev.vt.control.storage.volume.VolumePlanner;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.kernel.SharedVolumes;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.EffectiveManifest.RouteSpec;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.ProcessSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Computes the changes that a release would make in an environment. Pure.
 *
 * <p>The text of each change is part of the plan hash, which servers of different versions must agree on. Do not reword
 * it.
 */
final class DeployPlanner {
    /**
     * The content to deploy.
     *
     * @param releaseId null if the content is not a release yet
     * @param label {@code v12}, or {@code new}
     * @param source the manifest without the overrides of the environment
     */
    record Target(
            @Nullable String releaseId,
            String label,
            ReleaseImages images,
            Manifest source,
            EffectiveManifest manifest) {
        String imageDigest() {
            return images.app().imageDigest();
        }
    }

    /**
     * The current state of the environment.
     *
     * @param desired the stored desired releases, including those of removed process types
     * @param processes the desired processes, by process type
     * @param managedRoutes the undeleted routes that deploys created
     * @param volumes the volumes and attachments
     * @param settings what each desired process runs with. After a rename, these still have the overrides of the old name.
     * @param failing the process types whose instances do not start
     */
    record Present(
            String envId,
            List<DesiredRelease> desired,
            SortedMap<String, DesiredProcess> processes,
            SortedMap<String, Integer> scales,
            List<Route> managedRoutes,
            VolumePlanner.Present volumes,
            Map<String, RunSettings> settings,
            Set<String> failing) {
        /** Omits what changes without a user's action. */
        Present steady() {
            SortedMap<String, Integer> fixed = new TreeMap<>(scales);
            fixed.entrySet()
                    .removeIf(scale -> scale.getValue() > 0
                            && processes.get(scale.getKey()) instanceof DesiredProcess running
                            && running.spec().scaling().autoscales());
            return new Present(envId, desired, processes, fixed, managedRoutes, volumes, settings, failing);
        }
    }

    private final Target target;
    private final Present present;
    private final Set<String> only;
    private final boolean rollback;
    private final boolean selective;
    private final List<Change> changes = new ArrayList<>();
    private final List<String> retries = new ArrayList<>();

    /** The lines that users see instead of the hashed ones. They may depend on the server's version and on the state of instances. */
    private final Map<Change, Change> shownInstead = new HashMap<>();

    private DeployPlanner(Target target, Present present, Set<String> only, boolean rollback, boolean selective) {
        this.target = target;
        this.present = present;
        this.only = only;
        this.rollback = rollback;
        this.selective = selective;
    }

    /**
     * @param only the process types to deploy, which must be in the manifest; if empty, all of them, plus routes and
     *     removals
     * @param rollback whether this is a rollback, which leaves volume sizes unchanged
     * @param selective see {@link DeployPlan#selective}
     * @throws dev.vt.kernel.ProblemException {@code invalid_argument} if a volume would shrink
     */
    static DeployPlan plan(Target target, Present present, Set<String> only, boolean rollback, boolean selective) {
        return new DeployPlanner(target, present, only, rollback, selective).plan();
    }

    private DeployPlan plan() {
        NavigableSet<String> sets = new TreeSet<>(target.manifest().processes().keySet());
        NavigableSet<String> removes = new TreeSet<>();
        if (only.isEmpty()) {
            present.desired().stream()
                    .filter(desired -> desired.releaseId() != null)
                    .map(DesiredRelease::processType)
                    .filter(process -> !sets.contains(process))
                    .forEach(removes::add);
        } else {
            sets.retainAll(only);
            if (sets.stream().anyMatch(name -> spec(name).sharesVolumes())) {
                sets.add(SharedVolumes.SERVER);
            }
        }
        release(sets);
        ReleaseCommands.change(target, present, rollback).ifPresent(changes::add);
        VolumePlanner.Result volumes = VolumePlanner.plan(
                target.manifest(), present.volumes(), new VolumePlanner.Scope(sets, only.isEmpty(), rollback));
        sets.forEach(name -> process(name, volumes.actions()));
        removes.forEach(this::removal);
        SortedMap<String, Integer> clamps = scales(sets);
        changes.addAll(volumes.changes());
        List<RouteAction> routes = routes();
        // The autoscaler must not invalidate a plan that awaits a confirmation or an approval.
        Present steady = present.steady();
        return new DeployPlan(
                steady.equals(present)
                        ? hash(sets)
                        : plan(target, steady, only, rollback, selective).hash(),
                target.manifest().hash(),
                changes.stream()
                        .map(change -> shownInstead.getOrDefault(change, change))
                        .toList(),
                List.copyOf(sets),
                List.copyOf(removes),
                clamps,
                selective,
                retries,
                routes,
                volumes.actions(),
                strategy(sets),
                previous(sets, removes),
                sets.stream().filter(name -> spec(name).secretsRequired()).toList(),
                weakenings(sets, volumes.actions()),
                sets.stream()
                        .flatMap(name ->
                                ImageVolumes.warnings(
                                        spec(name), target.images().of(name).image(), present.volumes())
                                        .stream())
                        .toList(),
                reservationChange(sets, removes, volumes.actions()));
    }

    private ReservationChange reservationChange(Set<String> sets, Set<String> removes, List<VolumeAction> volumes) {
        ReservationChange change = ReservationChange.NONE;
        for (DesiredProcess running : present.processes().values()) {
            String name = running.spec().name();
            if (sets.contains(name) || removes.contains(name)) {
                change = change.plus(running.spec(), -replicas(name, running.spec()));
            }
        }
        for (String name : sets) {
            change = change.plus(spec(name), replicas(name, spec(name)));
        }
        for (VolumeAction action : volumes) {
            change = change.plus(action);
        }
        return change;
    }

    private List<String> weakenings(NavigableSet<String> sets, List<VolumeAction> volumes) {
        List<String> found = new ArrayList<>();
        for (VolumeAction action : volumes) {
            if (action instanceof VolumeAction.SetBackup(Volume volume, boolean enabled) && !enabled) {
                found.add("switching backups of " + volume.name() + " off");
            }
        }
        for (String name : sets) {
            DesiredProcess running = present.processes().get(name);
            if (running != null && replicas(name, running.spec()) > 0 && replicas(name, spec(name)) == 0) {
                found.add("scaling " + name + " to zero");
            }
        }
        return found;
    }

    private int replicas(String name, ProcessSpec spec) {
        return spec.scaling()
                .clamp(present.scales().getOrDefault(name, spec.scaling().min()));
    }

    private ProcessSpec spec(String process) {
        return target.manifest().process(process).orElseThrow();
    }

    private void release(NavigableSet<String> sets) {
        Map<String, Release> now = new TreeMap<>();
        for (String process : sets) {
            DesiredProcess running = present.processes().get(process);
            if (running != null) {
                now.put(running.release().id(), running.release());
            }
        }
        if (now.isEmpty()) {
            add("create", "release", target.releaseId(), target.label(), "image " + brief(target.imageDigest()));
            return;
        }
        boolean same = now.size() == 1 && now.containsKey(String.valueOf(target.releaseId()));
        if (same) {
            add("same", "release", target.releaseId(), target.label(), "");
            return;
        }
        String labels = now.values().stream()
                .map(release -> "v" + release.number())
                .distinct()
                .collect(Collectors.joining(", "));
        String images = now.values().stream()
                .map(release -> brief(release.images().app().imageDigest()))
                .distinct()
                .collect(Collectors.joining(", "));
        String image = brief(target.imageDigest());
        add(
                "update",
                "release",
                target.releaseId(),
                labels + " -> " + target.label(),
                images.equals(image) ? "same image" : "image " + images + " -> " + image);
    }

    /** The first eight digits of a digest. */
    private static String brief(String digest) {
        String hex = digest.substring(digest.indexOf(':') + 1);
        return hex.substring(0, Math.min(8, hex.length()));
    }

    private void process(String name, List<VolumeAction> volumes) {
        RunSettings wanted = RunSettings.of(
                target.releaseId(),
                target.images().of(name).imageDigest(),
                target.source(),
                target.manifest(),
                spec(name));
        ProcessChange change = new ProcessChange(wanted, replicas(name, wanted.process()));
        DesiredProcess running = present.processes().get(name);
        Change hashed = running == null
                ? change.created()
                : change.byRelease(running, target.manifest().hash());
        changes.add(hashed);
        RunSettings current = present.settings().get(name);
        if (!selective || current == null) {
            return;
        }
        List<String> otherReasons = new ArrayList<>();
        if (volumes.stream().anyMatch(action -> changesMounts(action, name))) {
            otherReasons.add("mounts");
        } else if (present.failing().contains(name)
                && current.runsLike(wanted)
                && !Objects.equals(current.releaseId(), wanted.releaseId())) {
            // The release may fix the cause in another process, and the old failures would fail the deploy.
            otherReasons.add("is failing");
            retries.add(name);
        }
        shownInstead.put(hashed, change.selective(current, otherReasons));
    }

    private static boolean changesMounts(VolumeAction action, String process) {
        return (action instanceof VolumeAction.Attach attach
                        && attach.processType().equals(process))
                || (action instanceof VolumeAction.Detach detach
                        && detach.attachment().definition().processType().equals(process));
    }

    private void removal(String name) {
        DesiredProcess running = present.processes().get(name);
        int stops = present.scales()
                .getOrDefault(
                        name, running == null ? 0 : running.spec().scaling().min());
        changes.add(new Change("delete", "process", null, name, "stops " + stops, true));
    }

    private SortedMap<String, Integer> scales(NavigableSet<String> sets) {
        SortedMap<String, Integer> clamps = new TreeMap<>();
        for (String process : sets) {
            Integer stored = present.scales().get(process);
            if (stored != null && !spec(process).scaling().allows(stored)) {
                int allowed = spec(process).scaling().clamp(stored);
                clamps.put(process, allowed);
                String limit = allowed < stored ? "scaling.max" : "scaling.min";
                add("update", "scale", null, process, stored + " -> " + allowed + " (" + limit + ")");
            }
        }
        return clamps;
    }

    private List<RouteAction> routes() {
        List<RouteSpec> wanted = target.manifest().routes();
        if (wanted == null || !only.isEmpty()) {
            return List.of();
        }
        List<RouteAction> actions = RoutePlanner.plan(present.managedRoutes(), wanted);
        SortedMap<String, Change> shown = new TreeMap<>();
        present.managedRoutes()
                .forEach(route -> shown.put(
                        route.definition().name(),
                        new Change(
                                "same", "route", route.id(), route.definition().name(), "", false)));
        for (RouteAction action : actions) {
            Change change = shown(action);
            // A route that changes its kind is both deleted and created; list the deletion first.
            shown.put(change.name() + (action instanceof RouteAction.Create ? "+" : ""), change);
        }
        changes.addAll(shown.values());
        return actions;
    }

    private static Change shown(RouteAction action) {
        return switch (action) {
            case RouteAction.Create(RouteDefinition route) ->
                new Change(
                        "create",
                        "route",
                        null,
                        route.name() + " -> " + route.target(),
                        route.options() == null ? "" : route.optionsOrNone().summary(),
                        false);
            case RouteAction.Update(Route route, RouteDefinition wanted) ->
                new Change("update", "route", route.id(), wanted.name(), difference(route.definition(), wanted), false);
            case RouteAction.Delete(Route route) ->
                new Change("delete", "route", route.id(), route.definition().name(), "", true);
        };
    }

    private static String difference(RouteDefinition from, RouteDefinition to) {
        List<String> parts = new ArrayList<>();
        if (!from.target().equals(to.target())) {
            parts.add(from.target() + " -> " + to.target());
        }
        if (!from.proxyProtocol().equals(to.proxyProtocol())) {
            parts.add("proxy_protocol " + from.proxyProtocol() + " -> " + to.proxyProtocol());
        }
        if (!from.ipv4().equals(to.ipv4())) {
            parts.add("ipv4 " + from.ipv4() + " -> " + to.ipv4());
        }
        if (from.allowNoSni() != to.allowNoSni()) {
            parts.add("allow_no_sni " + from.allowNoSni() + " -> " + to.allowNoSni());
        }
        if (!from.optionsOrNone().equals(to.optionsOrNone())) {
            parts.add(
                    from.optionsOrNone().summary() + " -> " + to.optionsOrNone().summary());
        }
        return parts.isEmpty() ? "settings" : String.join(", ", parts);
    }

    private String strategy(NavigableSet<String> sets) {
        Set<String> strategies = sets.stream()
                .map(this::spec)
                .filter(spec -> !spec.servesVolumes())
                .map(ProcessSpec::strategy)
                .collect(Collectors.toSet());
        return strategies.size() == 1 ? strategies.iterator().next() : "mixed";
    }

    private SortedMap<String, String> previous(NavigableSet<String> sets, NavigableSet<String> removes) {
        SortedMap<String, String> previous = new TreeMap<>();
        present.desired().forEach(desired -> {
            String release = desired.releaseId();
            if (release != null && (sets.contains(desired.processType()) || removes.contains(desired.processType()))) {
                previous.put(desired.processType(), release);
            }
        });
        return previous;
    }

    /**
     * Excludes the release number, so that a plan created before its release exists has the same hash as the later
     * deploy.
     */
    private String hash(NavigableSet<String> sets) {
        ObjectNode hashed = Json.object()
                .put("env_id", present.envId())
                .put("image_digest", target.imageDigest())
                .put("effective_hash", target.manifest().hash());
        if (!target.images().processes().isEmpty()) {
            hashed.set("process_images", Json.toTree(target.images().processDigests()));
        }
        ArrayNode names = hashed.putArray("process_types");
        sets.forEach(names::add);
        ArrayNode lines = hashed.putArray("changes");
        changes.stream()
                .filter(change -> !change.kind().equals("release"))
                .forEach(change -> lines.addArray()
                        .add(change.op())
                        .add(change.kind())
                        .add(change.name())
                        .add(change.summary()));
        return Digests.ofJson(hashed);
    }

    private void add(String op, String kind, @Nullable String id, String name, String summary) {
        changes.add(new Change(op, kind, id, name, summary, false));
    }
}
