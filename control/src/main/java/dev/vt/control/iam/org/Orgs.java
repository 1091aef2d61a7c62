package dev.vt.control.iam.org;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.member.Members;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** The facade for orgs: looks them up and creates them. Thread-safe. */
public final class Orgs {
    /** A user's membership in one org. */
    public record Membership(String orgId, String orgName, String role) {}

    private final StateReader state;
    private final Members members;

    public Orgs(StateReader state, Members members) {
        this.state = state;
        this.members = members;
    }

    /** Also finds a deleted org. Does not check that the caller belongs to it. */
    Optional<Org> find(String id) {
        return state.read(handle -> handle.createQuery("SELECT * FROM orgs WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> Org.of(row))
                .findOne());
    }

    /** Returns the id of the undeleted org with this name. */
    public static Optional<String> idByName(Handle handle, String name) {
        return handle.createQuery("SELECT id FROM orgs WHERE name = :name AND deleted_at IS NULL")
                .bind("name", name)
                .mapTo(String.class)
                .findOne();
    }

    /** Returns those of the given orgs that are deleted. */
    public static List<String> deletedAmong(Handle handle, Collection<String> ids) {
        return handle.createQuery("SELECT id FROM orgs WHERE id = ANY(:ids) AND deleted_at IS NOT NULL")
                .bindArray("ids", String.class, ids)
                .mapTo(String.class)
                .list();
    }

    public static boolean developersMayExec(Handle handle, String orgId) {
        return handle.select("SELECT developers_may_exec FROM orgs WHERE id = ?", orgId)
                .mapTo(Boolean.class)
                .findOne()
                .orElse(false);
    }

    public Optional<ObjectNode> json(String id) {
        return find(id).map(Org::json);
    }

    /** Returns the caller's orgs in id order, excluding deleted orgs and those outside the token's resource. */
    public List<Membership> memberships(Caller caller) {
        return caller.orgScopes().keySet().stream()
                .sorted()
                .flatMap(id -> find(id).stream())
                .filter(org -> !org.row().deleted() && caller.belongsTo(org.id()))
                .map(org -> new Membership(org.id(), org.name(), caller.roles().getOrDefault(org.id(), "")))
                .toList();
    }

    /** Adds a new org and its first owner to a draft, and returns the org's id. The name must be valid. */
    public String create(Draft draft, String name, String userId, String email) {
        String id = draft.newId("org");
        AggregateKey org = Org.key(id);
        draft.expect(org, 0);
        claimName(draft, name, org);
        draft.decided(
                OrgDecider.decide(new OrgState.Absent(), new OrgCommand.Create(name)), event -> encode(org, event));
        members.addFirstOwner(draft, id, userId, email);
        draft.id("org", id).change(Change.create("org", id, name));
        return id;
    }

    static void claimName(Draft draft, String name, AggregateKey org) {
        draft.require(
                new Precondition.Claim("org_name", name, org),
                ErrorCode.NAME_TAKEN,
                "there is already an org named " + name);
    }

    static NewEvent encode(AggregateKey org, OrgEvent event) {
        return OrgEvent.CODEC.encode(org, Owner.org(org.id()), event);
    }

    /** Returns the names of these orgs by id, including deleted ones. */
    public static Map<String, String> namesById(Handle handle, Collection<String> ids) {
        return handle.createQuery("SELECT id, name FROM orgs WHERE id = ANY(:ids)")
                .bindArray("ids", String.class, ids)
                .map((row, context) -> Map.entry(row.getString("id"), row.getString("name")))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
