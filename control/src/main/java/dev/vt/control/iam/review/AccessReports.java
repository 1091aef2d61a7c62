package dev.vt.control.iam.review;

import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.LastUses;
import dev.vt.control.iam.auth.ResourceDirectory;
import dev.vt.control.iam.grant.Grant;
import dev.vt.control.iam.grant.Grants;
import dev.vt.control.iam.member.Member;
import dev.vt.control.iam.member.Members;
import dev.vt.control.iam.org.Orgs;
import dev.vt.control.iam.principal.Principal;
import dev.vt.control.iam.principal.Principals;
import dev.vt.control.iam.review.AccessReport.Entry;
import dev.vt.control.iam.review.AccessReport.Kind;
import dev.vt.control.iam.review.AccessReport.Status;
import dev.vt.control.iam.role.Roles;
import dev.vt.control.iam.user.User;
import dev.vt.control.iam.user.Users;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Builds the access report of an org. Thread-safe. */
public final class AccessReports {
    private final StateReader state;
    private final Users users;
    private final Grants grants;
    private final ResourceDirectory directory;
    private final LastUses uses;

    public AccessReports(StateReader state, Users users, Grants grants, ResourceDirectory directory, LastUses uses) {
        this.state = state;
        this.users = users;
        this.grants = grants;
        this.directory = directory;
        this.uses = uses;
    }

    AccessReport of(String orgId) {
        boolean developersMayExec = state.read(handle -> Orgs.developersMayExec(handle, orgId));
        Map<String, Roles.Definition> roles = state.read(handle -> Roles.grantable(handle, orgId));
        List<Entry> entries = new ArrayList<>();
        new Members(state).inOrg(orgId).forEach(member -> entries.add(entry(orgId, member, developersMayExec)));
        grants.inOrg(orgId).forEach(grant -> entries.add(entry(orgId, grant, roles)));
        new Principals(state).inOrg(orgId).forEach(principal -> entries.add(entry(orgId, principal)));
        Optional<AccessReview> last = state.read(handle -> handle.select(
                        "SELECT * FROM access_reviews WHERE org_id = ? ORDER BY last_event_id DESC LIMIT 1", orgId)
                .map((row, _) -> AccessReview.of(row))
                .findOne());
        return AccessReport.of(entries, last.orElse(null));
    }

    private Entry entry(String orgId, Member member, boolean developersMayExec) {
        Optional<User> user = member.userId() == null ? users.byEmail(member.email()) : users.find(member.userId());
        return new Entry(
                Kind.MEMBER,
                member.row().id(),
                member.email(),
                status(user),
                member.role().text(),
                List.copyOf(member.role().scopes(developersMayExec)),
                orgId,
                path(orgId, orgId),
                Grant.MANUAL,
                member.row().createdAt(),
                user.flatMap(found -> uses.of(orgId, found.id())).orElse(null));
    }

    private Entry entry(String orgId, Grant grant, Map<String, Roles.Definition> roles) {
        return new Entry(
                Kind.GRANT,
                grant.id(),
                grant.email(),
                status(users.find(grant.userId())),
                grant.role(),
                List.copyOf(grant.scopes(roles).orElse(Set.of())),
                grant.resource(),
                path(orgId, grant.resource()),
                grant.source(),
                grant.row().createdAt(),
                uses.of(orgId, grant.id()).orElse(null));
    }

    private Entry entry(String orgId, Principal principal) {
        String id = principal.row().id();
        String resource = Objects.requireNonNullElse(principal.resource(), orgId);
        return new Entry(
                Kind.SERVICE_PRINCIPAL,
                id,
                principal.name(),
                Status.ACTIVE,
                null,
                List.copyOf(principal.scopes()),
                resource,
                path(orgId, resource),
                Grant.MANUAL,
                principal.row().createdAt(),
                uses.of(orgId, id).orElse(null));
    }

    private String path(String orgId, String resource) {
        return directory.path(orgId, resource).orElse(resource);
    }

    private static Status status(Optional<User> user) {
        return user.map(found -> found.disabled() ? Status.DISABLED : Status.ACTIVE)
                .orElse(Status.NO_ACCOUNT);
    }
}
