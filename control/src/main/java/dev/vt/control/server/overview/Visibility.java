package dev.vt.control.server.overview;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.TokenBinding;
import dev.vt.eventlog.Owner;
import org.jspecify.annotations.Nullable;

/**
 * Decides which sources and items a caller sees: those whose underlying resources the caller may read. Pure.
 *
 * @param orgId limits the resources of orgs to this one; null for all orgs of the caller
 */
record Visibility(Caller caller, @Nullable String orgId) {
    /** Returns whether the caller may see any item of a source. */
    boolean mayRead(Access access) {
        return switch (access) {
            case Access.Operator(String scope) -> caller.mayOperate(scope);
            case Access.InOrg(String scope) ->
                caller.orgScopes().keySet().stream().anyMatch(org -> mayInOrg(org, scope));
            case Access.Anonymous _, Access.AnyToken _, Access.Session _ ->
                throw new IllegalStateException("a source needs an org scope or an operator scope");
        };
    }

    boolean maySee(Access access, Owner owner) {
        if (!(access instanceof Access.InOrg(String scope))) {
            return mayRead(access);
        }
        String org = owner.orgId();
        TokenBinding binding = caller.binding();
        return org != null
                && mayInOrg(org, scope)
                && (binding == null || binding.place(owner) == TokenBinding.Place.INSIDE);
    }

    private boolean mayInOrg(String org, String scope) {
        return (orgId == null || orgId.equals(org)) && caller.mayInOrg(org, scope);
    }
}
