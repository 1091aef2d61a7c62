package dev.vt.control.iam.sso;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.auth.Gatekeeper;
import dev.vt.control.iam.groupmapping.GroupMappings;
import dev.vt.control.iam.session.AuthWrites;
import dev.vt.control.iam.session.Authenticators;
import dev.vt.control.iam.session.Sessions;
import dev.vt.control.iam.session.SignIns;
import dev.vt.control.iam.ssoprovider.Assertion;
import dev.vt.control.iam.ssoprovider.OidcClient;
import dev.vt.control.iam.ssoprovider.SsoProvider;
import dev.vt.control.iam.token.Tokens;
import dev.vt.control.iam.user.Invitations;
import dev.vt.control.iam.user.User;
import dev.vt.control.iam.user.Users;
import dev.vt.eventlog.Actor;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** Decides which user a provider's assertion signs in, and opens or renews the session. Thread-safe. */
public record SsoSignIns(
        SsoIdentities identities,
        GroupMappings mappings,
        Users users,
        Invitations invitations,
        Authenticators authenticators,
        Sessions sessions,
        Tokens tokens,
        AuthWrites writes,
        IdSource ids) {
    static final String LOGIN = "auth.sso_login";
    static final String LINK = "auth.sso_link";
    static final String STEP_UP = "auth.sso_step_up";

    SignIns.SignedIn login(Call call, SsoProvider provider, Assertion assertion) {
        Optional<SsoIdentity> known = identities.ofSubject(provider, assertion.subject());
        if (known.isEmpty()) {
            return register(call, provider, assertion);
        }
        User user = enabled(known.get().userId());
        return commit(call, LOGIN, user.id(), draft -> {
            if (!confirm(draft, provider, assertion, "")) {
                tokens.evictOldestSessions(draft, user.id());
            }
            return open(draft, assertion);
        });
    }

    private SignIns.SignedIn register(Call call, SsoProvider provider, Assertion assertion) {
        String email = assertion.email();
        // Orgs add members by address, so an unverified one could claim another person's membership.
        if (email == null) {
            throw OidcClient.failed(
                    "the provider sent no verified email address",
                    "verify your address at the provider, or ask an operator for an invitation");
        }
        if (users.byEmail(email).isPresent()) {
            throw OidcClient.failed(
                    "an account for " + email + " exists and is not linked to this identity",
                    "sign in with your password and link it on the Profile page, or ask an operator for an invitation");
        }
        if (!mappings.anyMatches(provider.id(), assertion.groups())) {
            throw OidcClient.failed(
                    "no org gives a role to any of your groups " + assertion.groups(),
                    "ask an admin of the org to map one of them");
        }
        String userId = ids.next("usr");
        return commit(call, LOGIN, userId, draft -> {
            Users.addFromProvider(draft, userId, email, assertion.displayName());
            identities.link(draft, provider, userId, email, assertion);
            return open(draft, assertion);
        });
    }

    SignIns.SignedIn acceptInvitation(Call call, SsoProvider provider, Assertion assertion, String token) {
        Invitations.Invitation invitation =
                invitations.find(token).orElseThrow(() -> new ProblemException(Invitations.invalid()));
        User user = enabled(invitation.userId());
        if (authenticators.required(user.id()) && !invitation.forgetsAuthenticator()) {
            throw OidcClient.failed(
                    "this account has an authenticator, which an invitation does not replace",
                    "sign in with a password and a code, and link the account on the Profile page");
        }
        return commit(call, LINK, user.id(), draft -> {
            invitations.consume(draft, token, user.id());
            authenticators.remove(draft, user.id());
            return linkAndOpen(draft, provider, user, assertion);
        });
    }

    SignIns.SignedIn link(Call call, SsoProvider provider, Assertion assertion) {
        User user = enabled(call.caller().actor().id());
        return commit(call, LINK, user.id(), draft -> {
            if (!user.operator()) {
                authenticators.remove(draft, user.id());
            }
            return linkAndOpen(draft, provider, user, assertion);
        });
    }

    SignIns.SignedIn stepUp(Call call, SsoProvider provider, Assertion assertion) {
        Caller caller = call.caller();
        return commit(call, STEP_UP, caller.actor().id(), draft -> {
            if (!assertion.authenticatedAt().plus(Gatekeeper.PASSWORD_AGE).isAfter(draft.now())) {
                throw OidcClient.failed(
                        "the provider did not report a recent authentication",
                        "the provider must honour max_age and send the claim auth_time");
            }
            confirm(draft, provider, assertion, caller.tokenId());
            return sessions.replaceCookie(
                    draft, caller, Objects.requireNonNull(caller.session()), authenticatedAt(draft, assertion));
        });
    }

    private Sessions.Opened linkAndOpen(Draft draft, SsoProvider provider, User user, Assertion assertion) {
        identities.link(draft, provider, user.id(), user.email(), assertion);
        tokens.endSessions(draft, user.id(), "", "identity linked");
        return open(draft, assertion);
    }

    /** Returns whether it ended the user's other sessions, because they were opened without a second factor. */
    private boolean confirm(Draft draft, SsoProvider provider, Assertion assertion, String ownTokenId) {
        SsoIdentity identity = identities
                .ofSubject(provider, assertion.subject())
                .filter(found -> found.userId().equals(draft.actor().id()))
                .orElseThrow(() -> OidcClient.failed(
                        "you signed in at the provider as another user",
                        "use the account that is linked to this session"));
        identities.expectSameCheck(draft, identity);
        identities.confirm(draft, identity, assertion, assertion.secondFactor());
        boolean gainedFactor = assertion.secondFactor() && !identity.secondFactor();
        if (gainedFactor) {
            tokens.endSessions(draft, identity.userId(), ownTokenId, "second factor added");
        }
        return gainedFactor;
    }

    private Sessions.Opened open(Draft draft, Assertion assertion) {
        return sessions.open(draft, authenticatedAt(draft, assertion), Instant.MAX);
    }

    private static Instant authenticatedAt(Draft draft, Assertion assertion) {
        return Collections.min(List.of(assertion.authenticatedAt(), draft.now()));
    }

    private User enabled(String userId) {
        return users.find(userId)
                .filter(user -> !user.disabled())
                .orElseThrow(() -> new ProblemException(Problem.of(ErrorCode.USER_DISABLED, "the user is disabled")));
    }

    private SignIns.SignedIn commit(Call call, String action, String userId, Function<Draft, Sessions.Opened> attempt) {
        AtomicReference<Sessions.Opened> opened = new AtomicReference<>();
        writes.run(new Actor("user", userId), draft -> {
            opened.set(attempt.apply(draft));
            Audit.allowed(draft, call, action, userId);
        });
        return new SignIns.SignedIn(enabled(userId), Objects.requireNonNull(opened.get()));
    }
}
