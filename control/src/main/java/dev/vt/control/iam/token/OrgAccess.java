package dev.vt.control.iam.token;

import dev.vt.control.framework.http.Caller;
import dev.vt.control.iam.auth.ResourceDirectory;
import dev.vt.control.iam.org.Orgs;
import java.util.List;
import java.util.Set;

/** A caller's permissions in one org, as {@code whoami} reports them. {@code scopes} are those on the whole org that the token has too. */
record OrgAccess(String orgId, String name, String role, List<String> scopes, List<Granted> grants) {
    record Granted(String role, String resource, String resourcePath, List<String> scopes) {}

    static OrgAccess of(Caller caller, Orgs.Membership org, ResourceDirectory directory) {
        String orgId = org.orgId();
        List<Granted> grants = caller.grantsIn(orgId).stream()
                .flatMap(grant -> directory.path(orgId, grant.resource()).stream()
                        .map(path -> new Granted(grant.role(), grant.resource(), path, usable(caller, grant.scopes()))))
                .toList();
        return new OrgAccess(
                orgId,
                org.orgName(),
                org.role(),
                usable(caller, caller.orgScopes().getOrDefault(orgId, Set.of())),
                grants);
    }

    private static List<String> usable(Caller caller, Set<String> scopes) {
        return scopes.stream().filter(caller.scopes()::contains).sorted().toList();
    }
}
