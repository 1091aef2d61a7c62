package dev.vt.control.iam.grant;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.HeldGrant;
import dev.vt.control.framework.http.Location;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.ResourceDirectory;
import dev.vt.control.iam.role.Roles;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/** The facade for grants: looks them up, and creates and deletes them in another feature's batch. Thread-safe. */
public final class Grants extends ResourceQueries<Grant> {
    private final ResourceDirectory directory;

    public Grants(StateReader state, ResourceDirectory directory) {
        super(state, Grant.TYPE);
        this.directory = directory;
    }

    /** Returns a user's grants in all orgs, with the current scopes of their roles. */
    public static List<HeldGrant> heldBy(Handle handle, String userId) {
        record Located(Grant grant, Location location) {}
        List<Located> rows = handle.select("""
                        SELECT g.*, a.project_id AS on_project, a.app_id AS on_app, a.env_id AS on_env,
                               CASE a.aggregate_type WHEN 'site' THEN g.resource END AS on_site
                        FROM grants g JOIN log.aggregates a ON a.aggregate_id = g.resource
                        WHERE g.user_id = ? AND g.deleted_at IS NULL AND a.aggregate_type IN ('org', 'project', 'app', 'env', 'site')
                        ORDER BY g.id""", userId)
                .map((row, _) -> new Located(
                        Grant.of(row),
                        new Location(
                                new Owner(
                                        row.getString("org_id"),
                                        row.getString("on_project"),
                                        row.getString("on_app"),
                                        row.getString("on_env")),
                                row.getString("on_site"))))
                .list();
        Map<String, Map<String, Roles.Definition>> rolesByOrg = new HashMap<>();
        List<HeldGrant> held = new ArrayList<>();
        for (Located each : rows) {
            Grant grant = each.grant();
            grant.scopes(rolesByOrg.computeIfAbsent(grant.orgId(), orgId -> Roles.grantable(handle, orgId)))
                    .ifPresent(scopes -> held.add(
                            new HeldGrant(grant.id(), grant.role(), grant.resource(), each.location(), scopes)));
        }
        return held;
    }

    public List<Grant> inOrg(String orgId) {
        return select("org_id = ? AND deleted_at IS NULL", orgId);
    }

    public int countOfRole(String roleId) {
        return select("role_id = ? AND deleted_at IS NULL", roleId).size();
    }

    List<Grant> ofUser(String orgId, String userId) {
        return select("org_id = ? AND user_id = ? AND deleted_at IS NULL", orgId, userId);
    }

    /** Returns the grants whose resource or custom role was deleted. */
    List<Grant> obsolete() {
        return select(
                "deleted_at IS NULL AND EXISTS (SELECT FROM log.aggregates a WHERE a.aggregate_id IN (resource, role_id) AND NOT a.alive)");
    }

    /** @throws ProblemException if the org has no such role or resource, or the caller lacks a scope of the role */
    public void requireGrantable(Call call, Assignment assignment) {
        String orgId = call.org().orgId();
        Map<String, Roles.Definition> roles = roles(orgId);
        new Checks()
                .that(
                        roles.containsKey(assignment.role()),
                        "/role",
                        "must be one of " + String.join(", ", roles.keySet()))
                .that(
                        directory.path(orgId, assignment.resource()).isPresent(),
                        "/resource",
                        "must be the id of this org, or of one of its projects, apps, environments or sites")
                .done();
        Roles.requireHeld(call, requireNonNull(roles.get(assignment.role())).scopes());
    }

    /**
     * Makes a user's grants from one source equal to the wanted ones, except for those whose role or resource no longer exists. The user may be
     * created in the same draft.
     *
     * @return whether anything changed
     */
    public boolean sync(Draft draft, String orgId, String userId, String email, String source, Set<Assignment> wanted) {
        Set<Assignment> missing = new HashSet<>(wanted);
        boolean changed = false;
        for (Grant grant : ofUser(orgId, userId)) {
            if (grant.source().equals(source) && !missing.remove(grant.assignment())) {
                delete(draft, grant);
                changed = true;
            }
        }
        for (Assignment assignment : missing) {
            changed |= create(draft, orgId, userId, email, source, assignment).isPresent();
        }
        return changed;
    }

    /** Deletes all grants of a user in an org. */
    public void deleteAll(Draft draft, String orgId, String userId) {
        ofUser(orgId, userId).forEach(grant -> delete(draft, grant));
    }

    /** Returns the id of the new grant, or empty if the role or the resource does not exist. */
    Optional<String> create(
            Draft draft, String orgId, String userId, String email, String source, Assignment assignment) {
        Roles.Definition role = roles(orgId).get(assignment.role());
        if (role == null || directory.path(orgId, assignment.resource()).isEmpty()) {
            return Optional.empty();
        }
        AggregateKey key = Grant.TYPE.key(draft.newId(Grant.TYPE.idPrefix()));
        GrantEvent created = new GrantEvent.Created(
                userId, email, assignment.role(), role.customId(), assignment.resource(), source);
        draft.expect(key, 0)
                .race(new Precondition.Claim(
                        "grant:" + userId, String.join(" ", assignment.role(), assignment.resource(), source), key))
                .append(GrantEvent.CODEC.encode(key, Owner.org(orgId), created))
                .change(Change.create("grant", key.id(), email + " as " + assignment.role()));
        return Optional.of(key.id());
    }

    static void delete(Draft draft, Grant grant) {
        draft.expect(grant.key(), grant.row().resourceVersion())
                .require(new Precondition.ReleaseAll(grant.key()))
                .append(GrantEvent.CODEC.encode(grant.key(), grant.owner(), new GrantEvent.Deleted()))
                .change(Change.delete("grant", grant.id(), grant.name()));
    }

    private Map<String, Roles.Definition> roles(String orgId) {
        return state.read(handle -> Roles.grantable(handle, orgId));
    }
}
