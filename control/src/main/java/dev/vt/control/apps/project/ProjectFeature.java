package dev.vt.control.apps.project;

import static dev.vt.control.framework.resource.Edit.changed;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import java.util.List;

/** Serves the project endpoints. */
public final class ProjectFeature extends ResourceFeature<Project, ProjectEvent> {
    /** The body of a create request, and the target of a merge patch. */
    record Settings(
            @Name String name, @OmitEmpty @Text(max = 1000) String description) {
        static Settings of(Project project) {
            return new Settings(project.name(), project.description());
        }
    }

    private static final String PATH = "/v1/orgs/{org_id}/projects";
    private static final String ITEM = PATH + "/{project_id}";
    private static final Access READ = Access.org("projects:read");
    private static final Access WRITE = Access.org("projects:write");

    public ProjectFeature(ServerContext context) {
        super(context, Project.TYPE, ProjectEvent.CODEC, new ProjectProjection());
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list("List the projects of an org", PATH, READ, call -> all(), "name", "include_deleted"),
                create("Create a project", PATH, WRITE, Settings.class, this::onCreate),
                get("Get a project", ITEM, READ),
                update(
                        "Change the name or description of a project",
                        ITEM,
                        WRITE,
                        Settings.class,
                        Settings::of,
                        this::onUpdate),
                delete("Delete a project that has no apps", ITEM, WRITE, this::onDelete));
    }

    private void onCreate(Call call, Draft draft, Settings body) {
        add(draft, call.org(), body.name())
                .claimName()
                .create(new ProjectEvent.Created(body.name(), body.description()));
    }

    private void onUpdate(Call call, Draft draft, Project project, Settings wanted) {
        edit(draft, project)
                .rename(wanted.name())
                .update(new ProjectEvent.Updated(
                        changed(project.name(), wanted.name()), changed(project.description(), wanted.description())));
    }

    private void onDelete(Call call, Draft draft, Project project) {
        edit(draft, project)
                .requireNoChildren("app", "the project still has apps")
                .delete(new ProjectEvent.Deleted());
    }
}
