package dev.vt.control.apps.app;

import static dev.vt.control.framework.resource.Edit.changed;

import dev.vt.control.apps.project.Projects;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import java.util.List;
import java.util.function.BiConsumer;

/** Serves the app endpoints. */
public final class AppFeature extends ResourceFeature<App, AppEvent> {
    /** The body of a create request. */
    record Create(
            @Schema.Id("prj") String projectId,
            @Name String name,
            @OmitEmpty @Text(max = 1000) String description) {}

    /** The target of a merge patch. */
    record Settings(
            @Name String name, @OmitEmpty @Text(max = 1000) String description) {
        static Settings of(App app) {
            return new Settings(app.name(), app.description());
        }
    }

    private static final String PATH = "/v1/orgs/{org_id}/apps";
    private static final String ITEM = PATH + "/{app_id}";
    private static final Access READ = Access.org("apps:read");
    private static final Access WRITE = Access.org("apps:write");

    private final Projects projects;
    private final BiConsumer<Call, String> authorizeRename;

    /** @param authorizeRename throws if the caller may not rename the app with the given id */
    public AppFeature(ServerContext context, Projects projects, BiConsumer<Call, String> authorizeRename) {
        super(context, App.TYPE, AppEvent.CODEC, new AppProjection());
        this.projects = projects;
        this.authorizeRename = authorizeRename;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list("List the apps of an org", PATH, READ, call -> all(), "name", "project_id", "include_deleted"),
                create("Create an app", PATH, WRITE, Create.class, this::onCreate),
                get("Get an app", ITEM, READ),
                update(
                        "Change the name or description of an app",
                        ITEM,
                        WRITE,
                        Settings.class,
                        Settings::of,
                        this::onUpdate),
                delete("Delete an app that has no environments", ITEM, WRITE, this::onDelete));
    }

    private void onCreate(Call call, Draft draft, Create body) {
        Apps.create(draft, projects.require(call.org(), body.projectId()), body.name(), body.description());
    }

    private void onUpdate(Call call, Draft draft, App app, Settings wanted) {
        if (!wanted.name().equals(app.name())) {
            authorizeRename.accept(call, app.id());
        }
        edit(draft, app)
                .rename(wanted.name())
                .update(new AppEvent.Updated(
                        changed(app.name(), wanted.name()), changed(app.description(), wanted.description())));
    }

    private void onDelete(Call call, Draft draft, App app) {
        Apps.delete(draft, app);
    }
}
