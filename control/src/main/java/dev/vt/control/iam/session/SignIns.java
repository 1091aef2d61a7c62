package dev.vt.control.iam.session;

import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.audit.AuditEntry;
import dev.vt.control.iam.audit.DenyAudits;
import dev.vt.control.iam.token.Tokens;
import dev.vt.control.iam.user.Emails;
import dev.vt.control.iam.user.User;
import dev.vt.control.iam.user.Users;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Clock;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Checks passwords and opens sessions, for the API and the device approval page. Thread-safe. */
public final class SignIns {
    private static final String LOGIN = "auth.login";

    private final Users users;
    private final Passwords passwords;
    private final Sessions sessions;
    private final AuthWrites writes;
    private final DenyAudits denials;
    private final Tokens tokens;
    private final LoginGuard guard;
    /**
     * Throttles codes per user regardless of IP address, because codes are short and an attacker with the password may
     * have many addresses.
     */
    private final LoginGuard codes;

    private final Authenticators authenticators;
    private final Predicate<String> usesSso;

    /** @param usesSso whether the user with this id is linked to an identity provider */
    public SignIns(
            Users users,
            Passwords passwords,
            Authenticators authenticators,
            Sessions sessions,
            Tokens tokens,
            AuthWrites writes,
            DenyAudits denials,
            Predicate<String> usesSso,
            Clock clock) {
        this.usesSso = usesSso;
        this.authenticators = authenticators;
        this.users = users;
        this.passwords = passwords;
        this.sessions = sessions;
        this.tokens = tokens;
        this.writes = writes;
        this.denials = denials;
        this.guard = new LoginGuard(clock);
        this.codes = new LoginGuard(clock);
    }

    /** A signed-in user and the new session. */
    public record SignedIn(User user, Sessions.Opened session) {
        /** Returns the response that identifies the user and sets the session cookie. */
        public Reply reply() {
            return SessionHandlers.answer(user, session);
        }
    }

    /**
     * @param code the authenticator code, or empty
     * @throws ProblemException {@code invalid_credentials}, {@code user_disabled}, {@code rate_limited}, or
     *     {@code step_up_required} if the password is correct but a code is also required
     */
    public SignedIn signIn(String email, String password, String code, Client client) {
        User user = verify(LOGIN, Emails.normal(email), password, client);
        return open(LOGIN, user, code, client, sessions::open);
    }

    /**
     * Opens a session for the holder of a token instead of checking a password. The session counts as recently
     * authenticated only if the user entered an authenticator code.
     *
     * @param action the audit action
     * @param code the authenticator code, or empty
     * @param consumeProof adds the deletion of the one-time proof to the session's batch
     */
    public SignedIn signInWithToken(
            String action, Caller holder, String code, Client client, Consumer<Draft> consumeProof) {
        User user = users.find(holder.actor().id()).orElseThrow(Refusals::notFound);
        return open(action, user, code, client, draft -> {
            consumeProof.accept(draft);
            Instant authenticatedAt = authenticators.required(user.id()) ? draft.now() : Instant.EPOCH;
            return sessions.open(draft, authenticatedAt, holder.expiresAt());
        });
    }

    private SignedIn open(
            String action, User user, String code, Client client, Function<Draft, Sessions.Opened> session) {
        AtomicReference<Sessions.Opened> opened = new AtomicReference<>();
        guarded(action, user, code, client, draft -> {
            authenticators.use(draft, user.id(), code);
            tokens.evictOldestSessions(draft, user.id());
            opened.set(session.apply(draft));
            Audit.allowed(
                    draft,
                    Owner.NONE,
                    AuditEntry.allowed(action, user.id(), Set.of(), client.address(), client.userAgent()));
        });
        return new SignedIn(user, Objects.requireNonNull(opened.get()));
    }

    /**
     * Runs an attempt that consumes an authenticator code. A wrong code counts like a wrong password. Only a successful
     * attempt resets the count; otherwise the password alone would allow unlimited guesses.
     *
     * @param code the code that the attempt consumes, or empty
     */
    void guarded(String action, User user, String code, Client client, Consumer<Draft> attempt) {
        guard.check(user.email(), client.address());
        if (!code.isEmpty()) {
            codes.take(user.id(), "");
        }
        try {
            writes.run(new Actor("user", user.id()), attempt);
        } catch (ProblemException e) {
            ErrorCode refusal = e.problem().code();
            if (refusal == ErrorCode.INVALID_CREDENTIALS) {
                guard.failed(user.email(), client.address());
            }
            if (refusal == ErrorCode.INVALID_CREDENTIALS || refusal == ErrorCode.STEP_UP_REQUIRED) {
                deny(action, Optional.of(user), refusal, client);
            }
            throw e;
        }
        guard.succeeded(user.email(), client.address());
        if (!code.isEmpty()) {
            codes.succeeded(user.id(), "");
        }
    }

    /**
     * Returns the user with this email address if the password is correct. The caller must then call {@link #guarded}.
     *
     * @param action the audit action for a failure
     */
    User verify(String action, String email, String password, Client client) {
        guard.check(email, client.address());
        Optional<User> user = users.byEmail(email);
        if (!passwords.matches(user.map(User::id), password)) {
            guard.failed(email, client.address());
            deny(action, user, ErrorCode.INVALID_CREDENTIALS, client);
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_CREDENTIALS, "the email address or password is incorrect"));
        }
        User known = user.orElseThrow();
        if (known.disabled()) {
            deny(action, user, ErrorCode.USER_DISABLED, client);
            throw new ProblemException(Problem.of(ErrorCode.USER_DISABLED, "the user is disabled"));
        }
        if (signsInAtProvider(known)) {
            deny(action, user, ErrorCode.SSO_REQUIRED, client);
        }
        requireLocalSignIn(known);
        return known;
    }

    /** @throws ProblemException {@code sso_required} if the user's password and second factor are the provider's */
    void requireLocalSignIn(User user) {
        if (signsInAtProvider(user)) {
            throw new ProblemException(
                    Problem.of(ErrorCode.SSO_REQUIRED, "this account signs in at its identity provider")
                            .withHint("choose the provider on the sign-in page"));
        }
    }

    /** Operators keep their password, so that they can repair the settings of a provider. */
    private boolean signsInAtProvider(User user) {
        return !user.operator() && usesSso.test(user.id());
    }

    /** The submitted email address is not recorded, because it could be any text. */
    private void deny(String action, Optional<User> user, ErrorCode code, Client client) {
        denials.record(
                user.map(known -> new Actor("user", known.id())).orElse(Actor.system("auth")),
                Owner.NONE,
                AuditEntry.denied(
                        action,
                        user.map(User::id).orElse("unknown"),
                        code,
                        Set.of(),
                        client.address(),
                        client.userAgent()));
    }
}
