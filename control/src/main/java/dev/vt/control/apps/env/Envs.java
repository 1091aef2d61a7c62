package dev.vt.control.apps.env;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.quota.Dimension;
import dev.vt.control.iam.quota.Quotas;
import dev.vt.eventlog.Owner;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;

/** Looks up environments for other packages. Thread-safe. */
public final class Envs extends ResourceQueries<Env> {

    public Envs(StateReader state) {
        super(state, Env.TYPE);
    }

    /** Returns the undeleted environments of an app, oldest first. */
    public List<Env> of(String appId) {
        return select("app_id = ? AND deleted_at IS NULL", appId);
    }

    public List<Env> inOrg(String orgId) {
        return select("deleted_at IS NULL AND org_id = ?", orgId);
    }

    /** Adds a protected environment to the draft that creates its app, and returns its id. */
    public static String createProtected(Draft draft, Owner app, String name) {
        return requireNonNull(create(draft, app, name, true).envId());
    }

    /** Adds an environment to a draft, and returns its owner ids. The caller requires that the app exists. */
    public static Owner create(Draft draft, Owner app, String name, boolean guarded) {
        Edit<EnvEvent> edit = Env.TYPE
                .add(draft, EnvEvent.CODEC, app, name)
                .require(Quotas.one(requireNonNull(app.orgId()), Dimension.MAX_ENVS))
                .claimName();
        edit.create(new EnvEvent.Created(name, guarded));
        return edit.owner();
    }

    public static void delete(Draft draft, Env env) {
        Env.TYPE
                .edit(draft, EnvEvent.CODEC, env)
                .requireNoChildren("route", "the environment still has routes")
                .requireNoChildren("attachment", "the environment still has attached volumes")
                .requireNoChildren("volume", "the environment still has volumes")
                .delete(new EnvEvent.Deleted());
    }

    /** Applies {@link Protection#requireAdmin} to each environment of an app. */
    public void requireAdminOfApp(Call call, String appId, String what) {
        state.read(handle -> handle.createQuery(
                                "SELECT * FROM envs WHERE org_id = :org AND app_id = :app AND protected AND deleted_at IS NULL")
                        .bind("org", call.org().orgId())
                        .bind("app", appId)
                        .map((row, context) -> Env.of(row))
                        .list())
                .forEach(env -> Protection.requireAdmin(call, env, what));
    }

    /** Returns the ids of the environments with log redaction turned off, including deleted ones. */
    public List<String> unredacted() {
        return state.read(handle -> handle.createQuery("SELECT id FROM envs WHERE NOT log_redaction ORDER BY id")
                .mapTo(String.class)
                .list());
    }

    /** Returns the log retention in days of each environment that does not use the default, including deleted ones. */
    public Map<String, Integer> logDays() {
        Map<String, Integer> out = new TreeMap<>();
        state.read(handle -> handle.createQuery("SELECT id, log_days FROM envs WHERE log_days <> :usual ORDER BY id")
                .bind("usual", Env.DEFAULT_LOG_DAYS)
                .map((row, context) -> out.put(row.getString("id"), row.getInt("log_days")))
                .list());
        return out;
    }

    /** Returns one page of the org's environments that the caller may see. */
    public ListQuery.Rows<Env> page(Call call) {
        return state.read(handle ->
                ListQuery.of("envs").in(call.org()).live().rows(call, handle, (row, context) -> Env.of(row), Env::id));
    }

    /** Returns the ids among {@code ids} that belong to deleted environments. */
    public static List<String> deletedAmong(Handle handle, Collection<String> ids) {
        return handle.createQuery("SELECT id FROM envs WHERE id = ANY(:ids) AND deleted_at IS NOT NULL")
                .bindArray("ids", String.class, ids)
                .mapTo(String.class)
                .list();
    }

    /** Returns the environments with these ids, including deleted ones, ordered by id. */
    public static List<Env> withIds(Handle handle, Collection<String> ids) {
        return handle.createQuery("SELECT * FROM envs WHERE id = ANY(:ids) ORDER BY id")
                .bindArray("ids", String.class, ids)
                .map((row, context) -> Env.of(row))
                .list();
    }
}
