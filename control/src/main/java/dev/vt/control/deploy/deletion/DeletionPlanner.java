package dev.vt.control.deploy.deletion;

import static java.util.Objects.requireNonNull;

import dev.vt.control.apps.AppsDomain;
import dev.vt.control.apps.app.App;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.project.Project;
import dev.vt.control.deploy.deletion.DeletionPlan.Obstacle;
import dev.vt.control.deploy.deletion.DeletionPlan.Step;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.network.route.Routes;
import dev.vt.control.storage.volume.Attachment;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.manifest.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Lists the contents of a project, an app or an environment, children first. Thread-safe. */
record DeletionPlanner(
        AppsDomain domain,
        Routes routes,
        Volumes volumes,
        ProjectDatabases databases,
        Predicate<String> previewTemplates) {
    /** Databases follow the apps, because they cannot be deleted while they are attached. */
    List<Step> of(Project project) {
        List<ProjectDatabases.Entry> own = databases.in(project.id());
        List<Step> steps = new ArrayList<>();
        domain.apps.of(project.id()).stream()
                .filter(app ->
                        own.stream().noneMatch(database -> database.appId().equals(app.id())))
                .forEach(app -> steps.addAll(contents(app)));
        own.forEach(database ->
                steps.add(step(database, outsideClient(project, database).orElse(null))));
        steps.add(new Step("project", project.id(), project.name(), ""));
        return steps;
    }

    List<Step> of(App app) {
        return partOfDatabase(app).orElseGet(() -> contents(app));
    }

    List<Step> of(Env env) {
        return partOfDatabase(env).orElseGet(() -> contents(env, env.name(), false));
    }

    /** Returns a plan that cannot run if the app or environment runs a database. */
    private Optional<List<Step>> partOfDatabase(Resource part) {
        return databases.in(requireNonNull(part.owner().projectId())).stream()
                .filter(database -> database.appId().equals(part.owner().appId()))
                .findFirst()
                .map(database -> List.of(step(
                        database,
                        new Obstacle(
                                "this is a part of the managed database " + database.name(),
                                "vt postgres delete " + database.name()))));
    }

    private Optional<Obstacle> outsideClient(Project project, ProjectDatabases.Entry database) {
        OrgScope org = new OrgScope(requireNonNull(project.row().orgId()));
        return database.attachedEnvIds().stream()
                .flatMap(id -> domain.envs.find(org, id).stream())
                .filter(env ->
                        !env.row().deleted() && !project.id().equals(env.row().projectId()))
                .findFirst()
                .map(env -> new Obstacle(
                        "database " + database.name() + " is attached to an environment of another project",
                        "vt postgres detach " + database.name() + " --env " + env.id()));
    }

    private static Step step(ProjectDatabases.Entry database, @Nullable Obstacle obstacle) {
        String note = database.restorable()
                ? "its backups remain for the retention period"
                : "with its data, which has no backup";
        return new Step(
                "database",
                database.id(),
                database.name(),
                note,
                false,
                database.guarded(),
                database.automatic(),
                obstacle);
    }

    private List<Step> contents(App app) {
        List<Step> steps = new ArrayList<>();
        for (Env env : domain.envs.of(app.id())) {
            boolean template = previewTemplates.test(env.id())
                    && domain.desired.of(env.id()).isEmpty();
            steps.addAll(contents(env, app.name() + "@" + env.name(), template));
        }
        steps.add(new Step("app", app.id(), app.name(), "with its releases"));
        return steps;
    }

    /** @param template whether it only holds the settings of previews. vt protects it for its secrets, not to retain the app */
    private List<Step> contents(Env env, String name, boolean template) {
        List<Step> steps = new ArrayList<>();
        routes.of(env.id()).forEach(route -> steps.add(new Step("route", route.id(), route.name(), "")));
        for (Volume volume : volumes.ownedOrAttached(env.id())) {
            boolean owned = env.id().equals(volume.row().envId());
            Attachment attachment = volume.attachment();
            if (attachment != null && env.id().equals(attachment.row().envId())) {
                steps.add(new Step(
                        "attachment", attachment.id(), "of " + volume.name(), owned ? "" : "the volume remains"));
            }
            if (owned) {
                String size = Sizes.text(volume.definition().sizeBytes());
                steps.add(new Step("volume", volume.id(), volume.name(), size + ", with its data"));
            }
        }
        boolean guarded = env.guarded() && !env.row().deleted();
        Obstacle obstacle = guarded && !template
                ? new Obstacle("environment " + name + " is protected", "vt envs unprotect " + env.id())
                : null;
        steps.add(new Step(
                "env", env.id(), name, "with its instances and secrets", obstacle != null, guarded, false, obstacle));
        return steps;
    }
}
