package dev.vt.control.iam.auth;

import dev.vt.control.framework.http.Location;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Owner;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** Looks up the owner of any resource by id, in the log's table of aggregates. Thread-safe. */
public final class Owners {
    private final StateReader state;

    public Owners(StateReader state) {
        this.state = state;
    }

    /** Also finds the owner of a deleted resource. */
    public Optional<Owner> find(String id) {
        return state.read(handle -> find(handle, id));
    }

    /** Returns the location of a resource outside sites. */
    public Optional<Location> locate(String id) {
        return find(id).map(Location::of);
    }

    static Optional<Owner> find(Handle handle, String id) {
        // An org and its quota share an id, and have the same owner.
        return handle.createQuery("""
                        SELECT org_id, project_id, app_id, env_id FROM log.aggregates
                        WHERE aggregate_id = :id ORDER BY aggregate_type LIMIT 1""")
                .bind("id", id)
                .map((row, context) -> new Owner(
                        row.getString("org_id"),
                        row.getString("project_id"),
                        row.getString("app_id"),
                        row.getString("env_id")))
                .findOne();
    }
}
