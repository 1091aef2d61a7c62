package dev.vt.control.iam.role;

import dev.vt.control.framework.http.Call;
import dev.vt.control.iam.auth.Role;
import dev.vt.control.iam.org.Orgs;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Looks up the roles that can be granted in an org: its custom roles, and the built-in ones except the owner's. */
public final class Roles {
    /** @param customId null for a built-in role */
    public record Definition(@Nullable String customId, Set<String> scopes) {}

    private Roles() {}

    /** Returns the roles by name, sorted. */
    public static Map<String, Definition> grantable(Handle handle, String orgId) {
        Map<String, Definition> roles = new TreeMap<>();
        boolean developersMayExec = Orgs.developersMayExec(handle, orgId);
        for (Role role : List.of(Role.ADMIN, Role.DEVELOPER, Role.READONLY)) {
            roles.put(role.text(), new Definition(null, role.scopes(developersMayExec)));
        }
        handle.select("SELECT * FROM roles WHERE org_id = ? AND deleted_at IS NULL", orgId)
                .map((row, _) -> CustomRole.of(row))
                .forEach(role -> roles.put(role.name(), new Definition(role.id(), Set.copyOf(role.scopes()))));
        return roles;
    }

    /** @throws ProblemException {@code insufficient_scope} unless the caller has each of the scopes on the whole org */
    public static void requireHeld(Call call, Collection<String> scopes) {
        String orgId = call.org().orgId();
        List<String> missing = scopes.stream()
                .filter(scope -> !call.caller().mayInOrg(orgId, scope))
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            throw new ProblemException(Problem.of(
                            ErrorCode.INSUFFICIENT_SCOPE,
                            "you cannot grant scopes that your role or token lacks: " + String.join(", ", missing))
                    .withDetails(Map.of("scopes", missing))
                    .withHint("vt auth status"));
        }
    }
}
