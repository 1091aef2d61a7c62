package dev.vt.control.iam.auth;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.HeldGrant;
import dev.vt.control.framework.http.Location;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.TokenBinding;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a caller may call an endpoint. The permissions are the intersection of the role and the grants, the token's scopes
 * and the token's {@code resource}; anything not allowed is denied. Pure. The additional rules of protected
 * environments are in {@code apps.env.Protection}.
 */
public final class Permissions {
    /**
     * The read operations that a token bound to part of an org may call on the parents of its resource. The lists are
     * filtered to those parents ({@code ListQuery.in}).
     */
    private static final Set<String> PARENT_READS = Set.of(
            "orgs.get",
            "projects.list",
            "projects.get",
            "apps.list",
            "apps.get",
            "envs.list",
            "releases.list",
            "releases.get",
            "releases.diff");

    private Permissions() {}

    /**
     * @param path the request's path parameters
     * @param locations looks up the location of an id, including deleted resources
     * @return the reason for denial, or empty if the call is allowed
     */
    public static Optional<Problem> refusal(
            Endpoint endpoint,
            Caller caller,
            Map<String, String> path,
            Function<String, Optional<Location>> locations) {
        return switch (endpoint.access()) {
            case Access.Anonymous() -> Optional.empty();
            case Access.AnyToken(String scope) ->
                scope.isEmpty() || caller.scopes().contains(scope) ? Optional.empty() : insufficient(scope);
            case Access.Session() ->
                caller.session() != null
                        ? Optional.empty()
                        : Optional.of(Problem.of(
                                ErrorCode.FORBIDDEN, "this operation requires a console session, not a token"));
            case Access.Operator(String scope) -> {
                if (!caller.operator()) {
                    yield Optional.of(Problem.of(ErrorCode.FORBIDDEN, "only operators may do this"));
                }
                yield caller.mayOperate(scope) ? Optional.empty() : insufficient(scope);
            }
            case Access.InOrg(String scope) -> inOrg(endpoint, scope, caller, path, locations);
        };
    }

    /**
     * Returns the scopes of the caller's token that a role, a grant or the operator flag backs.
     *
     * @param resource counts only the roles and grants that apply to this resource or to a part of it; null counts all
     */
    public static Set<String> heldScopes(Caller caller, @Nullable Owner resource) {
        Set<String> held = new HashSet<>();
        if (resource == null) {
            // An operator becomes the owner of each org that they create, and any user may list their orgs.
            held.addAll(caller.operator() ? Scopes.all() : Set.of("orgs:read"));
        }
        caller.orgScopes().forEach((orgId, scopes) -> {
            if (resource == null || orgId.equals(resource.orgId())) {
                held.addAll(caller.operator() && !scopes.isEmpty() ? Scopes.union(scopes, Scopes.OPERATOR) : scopes);
            }
        });
        for (HeldGrant grant : caller.grants()) {
            if (resource == null
                    || grant.location().contains(Location.of(resource))
                    || Location.of(resource).contains(grant.location())) {
                held.addAll(grant.scopes());
            }
        }
        held.retainAll(caller.scopes());
        return held;
    }

    /** For an endpoint that needs a scope besides the one in its access rule. */
    public static void requireScope(Call call, String scope) {
        if (!call.caller().mayInOrg(call.org().orgId(), scope)) {
            throw new ProblemException(insufficient(scope).orElseThrow());
        }
    }

    /** Like {@link #requireScope(Call, String)}, but a grant that contains the resource is sufficient. */
    public static void requireScope(Call call, String scope, Owner resource) {
        if (!call.caller().reach(call.org().orgId(), scope).contains(Location.of(resource))) {
            throw new ProblemException(insufficient(scope).orElseThrow());
        }
    }

    private static Optional<Problem> inOrg(
            Endpoint endpoint,
            String scope,
            Caller caller,
            Map<String, String> path,
            Function<String, Optional<Location>> locations) {
        String orgId = path.getOrDefault("org_id", "");
        if (!caller.belongsTo(orgId)) {
            return notFound();
        }
        if (caller.barred().containsKey(orgId)) {
            return Optional.of(caller.barred().get(orgId));
        }
        boolean inside = true;
        Map<String, Location> named = new HashMap<>();
        for (Map.Entry<String, String> parameter : path.entrySet()) {
            if (parameter.getKey().equals("org_id") || !parameter.getKey().endsWith("_id")) {
                continue;
            }
            Optional<Location> location = locations.apply(parameter.getValue());
            // Every id below an org must belong to that org. Unknown and foreign ids get the same response, before any
            // other check, so that a caller cannot probe for other orgs' ids.
            if (location.isEmpty() || !orgId.equals(location.get().owner().orgId())) {
                return notFound();
            }
            named.put(parameter.getValue(), location.get());
            switch (place(caller, location.get().owner())) {
                case OUTSIDE -> {
                    return notFound();
                }
                case ABOVE -> inside = false;
                case INSIDE -> {}
            }
        }
        if (path.size() == 1 && narrow(caller)) {
            inside = false;
        }
        if (!inside && !PARENT_READS.contains(endpoint.operation())) {
            return Optional.of(Problem.of(
                    ErrorCode.INSUFFICIENT_SCOPE,
                    "the token is bound to " + caller.tokenResource() + ", which does not include this resource"));
        }
        if (!caller.mayInOrg(orgId, scope)) {
            return caller.grantsIn(orgId).isEmpty()
                    ? insufficient(scope)
                    : GrantPermissions.refusal(endpoint, scope, caller, orgId, named);
        }
        if (endpoint.safeguards().ownerOnly() && !caller.owns(orgId)) {
            return Optional.of(Problem.of(ErrorCode.FORBIDDEN, "only an owner of the org may do this"));
        }
        return Optional.empty();
    }

    private static TokenBinding.Place place(Caller caller, Owner owner) {
        TokenBinding binding = caller.binding();
        return binding == null ? TokenBinding.Place.INSIDE : binding.place(owner);
    }

    private static boolean narrow(Caller caller) {
        TokenBinding binding = caller.binding();
        return binding != null && binding.narrow();
    }

    private static Optional<Problem> notFound() {
        return Optional.of(Refusals.notFound().problem());
    }

    private static Optional<Problem> insufficient(String scope) {
        return Optional.of(Problem.of(ErrorCode.INSUFFICIENT_SCOPE, "the scope " + scope + " is required")
                .withDetails(Map.of("scope", scope)));
    }
}
