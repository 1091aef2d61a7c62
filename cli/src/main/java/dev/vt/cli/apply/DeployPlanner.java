package dev.vt.cli.apply;

import dev.vt.cli.apply.ProjectPlan.Phase;
import dev.vt.cli.apply.ProjectReader.Release;
import dev.vt.cli.apply.Step.Change;
import dev.vt.cli.billing.ReservationChange;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.image.LayoutImages;
import dev.vt.cli.json.Doc;
import dev.vt.cli.manifest.ManifestFile;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.Sizes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Plans the deploy of each environment that has a manifest, and the pushes of its local images. */
final class DeployPlanner implements ResourcePlanner {
    /** Follows a deploy that has started. */
    @FunctionalInterface
    interface Follower {
        void follow(DeclaredEnv env, Doc response);
    }

    private final Follower follower;
    private final VolumeFiller volumes;
    private final Set<String> pushed = new HashSet<>();

    DeployPlanner(Follower follower, VolumeFiller volumes) {
        this.volumes = volumes;
        this.follower = follower;
    }

    @Override
    public void plan(ProjectState state, ProjectPlan plan) {
        for (DeclaredEnv env : state.declared) {
            if (env.manifest() != null) {
                plan(state, plan, env, env.manifest());
            }
        }
    }

    private void plan(ProjectState state, ProjectPlan plan, DeclaredEnv env, ManifestFile manifest) {
        Optional<Release> current = state.actual(env).release();
        ReleaseContent content = new ReleaseContent(env, manifest, current);
        for (LayoutImages.Image image : content.missingImages()) {
            if (pushed.add(image.name())) {
                plan.add(
                        Phase.IMAGES,
                        Optional.empty(),
                        new Step(
                                Change.create("image", image.name(), "push to the built-in registry"),
                                () -> LayoutImages.push(state.session, image)));
            }
        }
        List<Change> changes = new ArrayList<>();
        Optional<DeployPreview> preview = state.actual(env).preview();
        if (preview.isEmpty()) {
            EffectiveManifest effective = manifest.manifest().effective(env.name());
            changes.addAll(firstDeploy(effective));
            effective
                    .processes()
                    .values()
                    .forEach(process -> plan.cost.add(ReservationChange.ofInstances(
                            process, process.scaling().min())));
            effective.volumes().forEach(volume -> plan.cost.add(ReservationChange.ofVolume(volume.sizeBytes())));
        } else {
            DeployPreview planned = preview.get();
            changes.addAll(planned.differences());
            plan.cost.add(planned.reservationChange());
            planned.warnings().forEach(warning -> plan.warn(env.reference() + ": " + warning));
            if (!content.missingImages().isEmpty()) {
                // The server planned with the deployed images, so its line about the release is wrong.
                changes.removeIf(change -> change.kind().equals("release"));
                content.missingImages()
                        .forEach(image -> changes.add(
                                Change.update("image", image.name(), "replaces the processes that use it")));
            }
        }
        state.pendingArchives(env)
                .forEach((volume, archive) ->
                        changes.add(Change.create("volume_data", volume, "from " + archive.getFileName())));
        if (!changes.isEmpty()) {
            Change deploy = new Change(current.isPresent() ? "update" : "create", "deploy", env.reference(), "", false);
            plan.add(
                    Phase.DEPLOYS,
                    state.existing(env),
                    new Step(deploy, changes, () -> deploy(state, env, content, changes)));
        }
    }

    /** The server can plan only for an environment that exists, with images that it can resolve. */
    private static List<Change> firstDeploy(EffectiveManifest manifest) {
        List<Change> changes = new ArrayList<>();
        manifest.processes()
                .forEach((name, process) -> changes.add(Change.create(
                        "process", name, Sizes.text(process.resources().memoryBytes()))));
        manifest.volumes()
                .forEach(volume -> changes.add(Change.create("volume", volume.name(), Sizes.text(volume.sizeBytes()))));
        for (EffectiveManifest.RouteSpec route :
                Objects.requireNonNullElse(manifest.routes(), List.<EffectiveManifest.RouteSpec>of())) {
            String address = Objects.requireNonNullElse(route.hostname(), "") + ":" + route.listenPort()
                    + Objects.requireNonNullElse(route.pathPrefix(), "");
            changes.add(Change.create("route", address + " -> " + route.process() + ":" + route.port(), ""));
        }
        return changes;
    }

    private void deploy(ProjectState state, DeclaredEnv env, ReleaseContent content, List<Change> shown)
            throws IOException, InterruptedException {
        String releases = state.reader.path("apps", state.id(env.app())) + "/releases";
        String releaseId = content.releaseId()
                .orElseGet(() -> ProjectState.resourceId(state.send(
                        "POST", releases, content.releaseBody(image -> LayoutImages.reference(state.session, image)))));
        volumes.fill(env, releaseId);
        DeployPreview planned = state.reader.preview(state.id(env.reference()), Map.of("release_id", releaseId));
        List<Change> destructive =
                planned.changes().stream().filter(Change::destructive).toList();
        if (!shown.containsAll(destructive)) {
            throw new CliException(CliError.of(
                    "conflict",
                    5,
                    "plan_stale",
                    "the deploy of " + env.reference() + " would delete something that the plan did not show",
                    "repeat the command to see the new plan"));
        }
        Map<String, Object> body = Map.of(
                "release_id", releaseId, "plan_hash", planned.planHash(), "allow_destructive", !destructive.isEmpty());
        follower.follow(env, state.send("POST", state.envPath(env) + "/deploys", body));
    }
}
