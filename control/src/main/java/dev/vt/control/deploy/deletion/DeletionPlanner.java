package dev.vt.control.deploy.deletion;

import dev.vt.control.apps.app.App;
import dev.vt.control.apps.app.Apps;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.project.Project;
import dev.vt.control.deploy.deletion.DeletionPlan.Step;
import dev.vt.control.network.route.Routes;
import dev.vt.control.storage.volume.Attachment;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.manifest.Sizes;
import java.util.ArrayList;
import java.util.List;

/** Lists the contents of a project, an app or an environment, children first. Thread-safe. */
final class DeletionPlanner {
    private final Apps apps;
    private final Envs envs;
    private final Routes routes;
    private final Volumes volumes;

    DeletionPlanner(Apps apps, Envs envs, Routes routes, Volumes volumes) {
        this.apps = apps;
        this.envs = envs;
        this.routes = routes;
        this.volumes = volumes;
    }

    List<Step> of(Project project) {
        List<Step> steps = new ArrayList<>();
        apps.of(project.id()).forEach(app -> steps.addAll(of(app)));
        steps.add(new Step("project", project.id(), project.name(), ""));
        return steps;
    }

    List<Step> of(App app) {
        List<Step> steps = new ArrayList<>();
        envs.of(app.id()).forEach(env -> steps.addAll(of(env, app.name() + "@" + env.name())));
        steps.add(new Step("app", app.id(), app.name(), "with its releases"));
        return steps;
    }

    List<Step> of(Env env) {
        return of(env, env.name());
    }

    private List<Step> of(Env env, String name) {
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
        steps.add(new Step("env", env.id(), name, "with its instances and secrets", guarded));
        return steps;
    }
}
