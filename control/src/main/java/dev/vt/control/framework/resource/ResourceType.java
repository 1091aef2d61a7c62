package dev.vt.control.framework.resource;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Describes a type of resource: its names, its place in the tenant hierarchy, and its view.
 *
 * @param name the aggregate type: singular, snake case. The path parameter is {@code <name>_id}
 * @param idPrefix the prefix of new ids, without the underscore
 * @param scope the level that a resource belongs to, and in which its name is unique
 * @param table the view; its name is also the prefix of the operation ids
 * @param response the class of {@link Resource#response()}
 */
public record ResourceType<R extends Resource>(
        String name,
        String idPrefix,
        Scope scope,
        AggregateTable table,
        RowReader<R> reader,
        Class<? extends Record> response) {
    /** Reads the current row of a result set. */
    @FunctionalInterface
    public interface RowReader<R> {
        R read(ResultSet row) throws SQLException;
    }

    public AggregateKey key(String id) {
        return new AggregateKey(name, id);
    }

    /** Returns the JSON of a resource. Projects, apps and environments are their own owners; that id is not repeated. */
    public ObjectNode json(R resource) {
        return RecordJson.write(resource.response()).without(name + "_id");
    }

    /** Starts a new resource. The caller requires that its parent exists, or creates that in the same draft. */
    public <E> Edit<E> add(Draft draft, EventCodec<E> codec, Owner parent, String resourceName) {
        String id = draft.newId(idPrefix);
        draft.target(key(id), 0);
        return new Edit<>(this, codec, draft, id, owner(parent, id), resourceName, false);
    }

    /** Starts a change of an existing resource. The attempt is repeated if the resource changes before the batch is applied. */
    public <E> Edit<E> edit(Draft draft, EventCodec<E> codec, R resource) {
        draft.target(resource.key(), resource.row().resourceVersion());
        return new Edit<>(
                this,
                codec,
                draft,
                resource.id(),
                resource.owner(),
                resource.name(),
                resource.row().deleted());
    }

    /** Returns the owner of a new resource. */
    private Owner owner(Owner parent, String id) {
        return switch (name) {
            case "project" -> new Owner(parent.orgId(), id, null, null);
            case "app" -> new Owner(parent.orgId(), parent.projectId(), id, null);
            case "env" -> new Owner(parent.orgId(), parent.projectId(), parent.appId(), id);
            default -> parent;
        };
    }
}
