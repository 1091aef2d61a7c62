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
 * @param orgId limits the resources of orgs to this one; null for all orgs of the caller
 * @param locations returns the location of a resource from its owner and its id
 */
record Visibility(Caller caller, @Nullable String orgId, BiFunction<Owner, @Nullable String, Location> locations) {
    /** Returns whether the caller may see any item of a source. */
    boolean mayRead(Access access) {
        return switch (access) {
            case Access.Operator(String scope) -> caller.mayOperate(scope);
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
                && caller.may(scope, caller.grants().isEmpty() ? Location.of(owner) : locations.apply(owner, id));
    }

    private boolean isSelected(@Nullable String org) {
        return orgId == null || orgId.equals(org);
    }
}
