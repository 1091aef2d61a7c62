package dev.vt.control.framework.http;

import static java.util.Objects.requireNonNull;

import dev.vt.eventlog.Actor;
import dev.vt.kernel.Problem;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The authenticated caller of a request, read from replicated records on each request.
 *
 * @param tokenId the token's id, never the token itself
 * @param scopes the token's scopes
 * @param operator whether the user has the operator flag, or an operator created the principal with cluster scopes
 * @param orgScopes for each of the caller's orgs, the scopes that the caller's role allows
 * @param roles the role in each org, for display: {@code owner} to {@code readonly}, {@code guest}, or {@code service_principal}
 * @param binding the resource that the token is bound to, or null if it is unrestricted
 * @param expiresAt when the token expires
 * @param session the console session, or null for a bearer token
 * @param grants the grants in all orgs; those on a whole org are also part of {@code orgScopes}
 * @param barred the refusals of the orgs whose policy the credential violates; it has no scopes or grants there
 */
public record Caller(
        Actor actor,
        String tokenId,
        Set<String> scopes,
        boolean operator,
        Map<String, Set<String>> orgScopes,
        Map<String, String> roles,
        @Nullable TokenBinding binding,
        Instant expiresAt,
        @Nullable SignIn session,
        List<HeldGrant> grants,
        Map<String, Problem> barred) {
    /**
     * A console session.
     *
     * @param key the key of its {@code credential} record
     * @param authenticatedAt when the password was last entered; sensitive operations require this to be recent
     * @param idleUntil when the session expires unless it is used
     * @param csrfToken the token that requests with unsafe methods must send
     */
    public record SignIn(String key, Instant authenticatedAt, Instant idleUntil, String csrfToken) {
        @Override
        public String toString() {
            return "SignIn[" + authenticatedAt + "]";
        }
    }

    public Caller {
        scopes = Set.copyOf(scopes);
        orgScopes = Map.copyOf(orgScopes);
        roles = Map.copyOf(roles);
        grants = List.copyOf(grants);
        barred = Map.copyOf(barred);
    }

    /** Returns this caller without any permission in the orgs that refuse it. */
    public Caller barredFrom(Map<String, Problem> refusals) {
        Map<String, Set<String>> remaining = new HashMap<>(orgScopes);
        refusals.keySet().forEach(orgId -> remaining.replace(orgId, Set.of()));
        List<HeldGrant> held = grants.stream()
                .filter(grant -> !refusals.containsKey(grant.orgId()))
                .toList();
        return new Caller(
                actor, tokenId, scopes, operator, remaining, roles, binding, expiresAt, session, held, refusals);
    }

    /** The id the token is bound to, or null. */
    public @Nullable String tokenResource() {
        return binding == null ? null : binding.resource();
    }

    /** Whether the caller can see this org. If not, the response must be the same as for an unknown id. */
    public boolean belongsTo(String orgId) {
        return orgScopes.containsKey(orgId)
                && (binding == null || binding.orgId().equals(orgId));
    }

    /** Whether the caller has the scope on the whole org, and the token has it too. */
    public boolean mayInOrg(String orgId, String scope) {
        return belongsTo(orgId)
                && scopes.contains(scope)
                && orgScopes.getOrDefault(orgId, Set.of()).contains(scope);
    }

    /** Returns where in the org the caller has the scope, by a role in the org or by grants. Empty if the token lacks it. */
    public Reach reach(String orgId, String scope) {
        if (mayInOrg(orgId, scope)) {
            return Reach.wholeOrg(orgId);
        }
        return new Reach(grantsIn(orgId).stream()
                .filter(grant -> scopes.contains(scope) && grant.scopes().contains(scope))
                .map(HeldGrant::location)
                .toList());
    }

    public List<HeldGrant> grantsIn(String orgId) {
        return belongsTo(orgId)
                ? grants.stream().filter(grant -> grant.orgId().equals(orgId)).toList()
                : List.of();
    }

    /** Whether the caller has the scope at a location, and the token's scopes and binding allow it. */
    public boolean may(String scope, Location location) {
        String orgId = location.owner().orgId();
        return orgId != null
                && reach(orgId, scope).contains(location)
                && (binding == null || binding.place(location.owner()) == TokenBinding.Place.INSIDE);
    }

    public boolean owns(String orgId) {
        return "owner".equals(roles.get(orgId));
    }

    /** Whether the caller has the admin role or a higher one in the org, regardless of the token's scopes. */
    public boolean administers(String orgId) {
        return orgScopes.getOrDefault(orgId, Set.of()).contains("orgs:admin");
    }

    /** Whether the caller is an admin of the org, or was granted that role at a location. */
    public boolean administers(Location location) {
        return administers(requireNonNull(location.owner().orgId()))
                || grants.stream()
                        .anyMatch(grant -> grant.scopes().contains("orgs:admin")
                                && grant.location().contains(location));
    }

    public boolean mayOperate(String scope) {
        return operator && binding == null && scopes.contains(scope);
    }
}
