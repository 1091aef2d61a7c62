package dev.vt.control.apps.app;

import static java.util.Objects.requireNonNull;

import dev.vt.control.apps.project.Project;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.quota.Dimension;
import dev.vt.control.iam.quota.Quotas;
import dev.vt.eventlog.Owner;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** Looks up apps for other packages. Thread-safe. */
public final class Apps extends ResourceQueries<App> {

    public Apps(StateReader state) {
        super(state, App.TYPE);
    }

    /** Returns the undeleted apps of a project, oldest first. */
    public List<App> of(String projectId) {
        return select("project_id = ? AND deleted_at IS NULL", projectId);
    }

    /** Adds the creation of an app to a draft, and returns its owner ids. */
    public static Owner create(Draft draft, Project project, String name, String description) {
        draft.id("project", project.id());
        Edit<AppEvent> edit = App.TYPE
                .add(draft, AppEvent.CODEC, project.owner(), name)
                .requireAlive(project.key())
                .require(Quotas.one(requireNonNull(project.row().orgId()), Dimension.MAX_APPS))
                .claimName();
        edit.create(new AppEvent.Created(name, description));
        return edit.owner();
    }

    public static void delete(Draft draft, App app) {
        App.TYPE
                .edit(draft, AppEvent.CODEC, app)
                .requireNoChildren("env", "the app still has environments")
                .delete(new AppEvent.Deleted());
    }

    /** Returns the names of these apps by id, including deleted ones. */
    public static Map<String, String> namesById(Handle handle, Collection<String> ids) {
        return handle.createQuery("SELECT id, name FROM apps WHERE id = ANY(:ids)")
                .bindArray("ids", String.class, ids)
                .map((row, context) -> Map.entry(row.getString("id"), row.getString("name")))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns the ids of all deleted apps. */
    public static Set<String> deletedIds(Handle handle) {
        return handle.createQuery("SELECT id FROM apps WHERE deleted_at IS NOT NULL")
                .mapTo(String.class)
                .set();
    }
}
