package dev.vt.control.server.overview;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.Location;
import dev.vt.eventlog.Owner;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides which sources and items a caller sees: those whose underlying resources the caller may read. Pure.
 *
 * @param filter limits the resources of orgs; a project, app or environment also excludes those of the cluster
 * @param locations returns the location of a resource from its owner and its id
 */
record Visibility(Caller caller, Owner filter, BiFunction<Owner, @Nullable String, Location> locations) {
    /** Returns whether the caller may see any item of a source. */
    boolean mayRead(Access access) {
        return switch (access) {
            case Access.Operator(String scope) -> isInSelectedPart(Owner.NONE) && caller.mayOperate(scope);
            case Access.InOrg(String scope) ->
                caller.orgScopes().keySet().stream()
                        .anyMatch(org ->
                                isSelected(org) && !caller.reach(org, scope).isEmpty());
            case Access.Anonymous _, Access.AnyToken _, Access.Session _ ->
                throw new IllegalStateException("a source needs an org scope or an operator scope");
        };
    }

    boolean maySee(Access access, Owner owner, @Nullable String id) {
        if (!(access instanceof Access.InOrg(String scope))) {
            return mayRead(access);
        }
        return isSelected(owner.orgId())
                && isInSelectedPart(owner)
                && caller.may(scope, caller.grants().isEmpty() ? Location.of(owner) : locations.apply(owner, id));
    }

    private boolean isSelected(@Nullable String org) {
        return matches(filter.orgId(), org);
    }

    private boolean isInSelectedPart(Owner owner) {
        return matches(filter.projectId(), owner.projectId())
                && matches(filter.appId(), owner.appId())
                && matches(filter.envId(), owner.envId());
    }

    private static boolean matches(@Nullable String wanted, @Nullable String id) {
        return wanted == null || wanted.equals(id);
    }
}
