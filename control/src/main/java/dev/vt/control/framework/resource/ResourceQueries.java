package dev.vt.control.framework.resource;

import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Refusals;
import java.util.List;
import java.util.Optional;

/** Looks up resources of one type by id. A facade extends it with its own queries. Thread-safe. */
public class ResourceQueries<R extends Resource> {
    protected final StateReader state;
    private final ResourceType<R> type;
    private final String selectById;

    public ResourceQueries(StateReader state, ResourceType<R> type) {
        this.state = state;
        this.type = type;
        this.selectById = "SELECT * FROM " + type.table().name() + " WHERE org_id = :org AND id = :id";
    }

    /** Returns the resource even if it was deleted. */
    public final Optional<R> find(OrgScope org, String id) {
        return state.read(handle -> handle.createQuery(selectById)
                .bind("org", org.orgId())
                .bind("id", id)
                .map((row, context) -> type.reader().read(row))
                .findOne());
    }

    /** @throws ProblemException {@code not_found} if the org has no resource with this id, or {@code resource_deleted} */
    public final R require(OrgScope org, String id) {
        R resource = find(org, id).orElseThrow(Refusals::notFound);
        if (resource.row().deleted()) {
            throw Refusals.deleted();
        }
        return resource;
    }

    /** Returns a resource of the cluster's scope, even if it was deleted. Never returns one that an org owns. */
    public final Optional<R> findInCluster(String id) {
        return select("org_id IS NULL AND id = ?", id).stream().findFirst();
    }

    /** Returns the resources of any org that match an SQL condition with {@code ?} parameters, oldest first. */
    protected final List<R> select(String condition, Object... arguments) {
        String sql = "SELECT * FROM " + type.table().name() + " WHERE " + condition + " ORDER BY id";
        return state.read(handle -> handle.select(sql, arguments)
                .map((row, context) -> type.reader().read(row))
                .list());
    }
}
