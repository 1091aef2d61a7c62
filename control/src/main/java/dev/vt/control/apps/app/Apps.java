package dev.vt.control.apps.app;

import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.kernel.ProblemException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** What other nouns may know of apps. Thread-safe. */
public final class Apps {
    private final StateReader state;

    public Apps(StateReader state) {
        this.state = state;
    }

    /** Also one that was deleted. */
    public Optional<App> find(OrgScope org, String id) {
        return state.read(handle -> handle.createQuery("SELECT * FROM apps WHERE org_id = :org AND id = :id")
                .bind("org", org.orgId())
                .bind("id", id)
                .map((row, context) -> App.of(row))
                .findOne());
    }

    /** @throws ProblemException {@code not_found} if the org has none with this id, {@code resource_deleted} */
    public App require(OrgScope org, String id) {
        App app = find(org, id).orElseThrow(Refusals::notFound);
        if (app.row().deleted()) {
            throw Refusals.deleted();
        }
        return app;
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
