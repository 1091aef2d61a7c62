package dev.vt.control.iam.orgpolicy;

import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.auth.CredentialRules;
import dev.vt.control.iam.org.Orgs;
import dev.vt.control.iam.sso.SignInMethods;
import dev.vt.control.iam.sso.SsoIdentities;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads the policies of orgs, and applies them to the credentials of users. Thread-safe. */
public final class OrgPolicies extends ResourceQueries<StoredPolicy> implements CredentialRules {
    private final SsoIdentities identities;
    private final SignInMethods methods;
    private final Clock clock;

    public OrgPolicies(ServerContext context, SsoIdentities identities, SignInMethods methods) {
        super(context.state(), StoredPolicy.TYPE);
        this.identities = identities;
        this.methods = methods;
        this.clock = context.clock();
    }

    public OrgPolicy of(String orgId) {
        return stored(orgId).map(StoredPolicy::rules).orElse(OrgPolicy.NONE);
    }

    Optional<StoredPolicy> stored(String orgId) {
        return select("org_id = ?", orgId).stream().findFirst();
    }

    @Override
    public Map<String, Problem> check(Caller user, Instant tokenCreatedAt) {
        identities
                .ofUser(user.actor().id())
                .flatMap(identity -> identity.suspension(user.operator(), tokenCreatedAt))
                .ifPresent(problem -> {
                    throw new ProblemException(problem);
                });
        Map<String, Problem> barred = new HashMap<>();
        for (StoredPolicy policy : select(
                "org_id = ANY(string_to_array(?, ' '))",
                String.join(" ", user.orgScopes().keySet()))) {
            refusal(policy.rules(), user, tokenCreatedAt)
                    .ifPresent(problem ->
                            barred.put(Objects.requireNonNull(policy.row().orgId()), problem));
        }
        if (!barred.isEmpty()) {
            state.read(handle -> Orgs.deletedAmong(handle, barred.keySet())).forEach(barred::remove);
        }
        return barred;
    }

    Optional<Problem> refusal(OrgPolicy policy, Caller user, Instant tokenCreatedAt) {
        return policy.ageRefusal(tokenCreatedAt, clock.instant())
                .or(() -> signInRefusal(policy, user.actor().id(), user.operator()));
    }

    Optional<Problem> signInRefusal(OrgPolicy policy, String userId, boolean operator) {
        return policy.requireSso() || policy.requireSecondFactor()
                ? policy.signInRefusal(methods.of(userId, operator), operator)
                : Optional.empty();
    }
}
