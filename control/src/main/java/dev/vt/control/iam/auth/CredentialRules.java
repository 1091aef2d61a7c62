package dev.vt.control.iam.auth;

import dev.vt.control.framework.http.Caller;
import dev.vt.kernel.Problem;
import java.time.Instant;
import java.util.Map;

/** The rules of identity providers and orgs, which can refuse a user's otherwise valid credential. */
public interface CredentialRules {
    /** The detail that marks a refusal because of the credential's age. */
    String MAX_AGE_DETAIL = "max_token_days";

    /**
     * Returns the refusals of the orgs whose policy the credential violates, by org id.
     *
     * @throws dev.vt.kernel.ProblemException if the credential is suspended everywhere
     */
    Map<String, Problem> check(Caller user, Instant tokenCreatedAt);
}
