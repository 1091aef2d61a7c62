package dev.vt.control.iam.bootstrap;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.audit.AuditEntry;
import dev.vt.control.iam.audit.DenyAudits;
import dev.vt.control.iam.auth.Credentials;
import dev.vt.control.iam.auth.Scopes;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.control.iam.session.Authenticators;
import dev.vt.control.iam.session.Passwords;
import dev.vt.control.iam.token.Tokens;
import dev.vt.control.iam.user.Emails;
import dev.vt.control.iam.user.User;
import dev.vt.control.iam.user.Users;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Restores an operator's access with a {@link RecoveryCode}. Thread-safe. */
public final class Recovery {
    static final String ACTION = "bootstrap.recover";

    /** How long a used code is remembered; longer than any code is valid. */
    private static final Duration REMEMBERED = Duration.ofDays(1);

    private final Mutations mutations;
    private final Users users;
    private final Tokens tokens;
    private final Passwords passwords;
    private final Authenticators authenticators;
    private final DenyAudits denials;
    private final RecoveryAudit audit;
    private final RecoveryCode code;
    private final IdSource ids;

    public Recovery(
            Mutations mutations,
            Users users,
            Tokens tokens,
            Passwords passwords,
            Authenticators authenticators,
            DenyAudits denials,
            RecoveryAudit audit,
            IdSource ids) {
        this.mutations = mutations;
        this.users = users;
        this.tokens = tokens;
        this.passwords = passwords;
        this.authenticators = authenticators;
        this.denials = denials;
        this.audit = audit;
        this.code = audit.code();
        this.ids = ids;
    }

    /** Returns the reconciler that audits newly created codes. */
    Reconciler watch() {
        return audit;
    }

    boolean isPending() {
        return code.isPending();
    }

    /**
     * Audits the creation of the code, and a failed attempt to use it.
     *
     * @throws ProblemException if the code is wrong, or cannot be audited
     */
    void requireCode(Call call, String given, String action) {
        if (!code.isPending()) {
            throw new ProblemException(invalid());
        }
        audit.record();
        if (!code.accepts(given)) {
            denials.record(
                    Actor.system("auth"),
                    Owner.NONE,
                    AuditEntry.denied(
                            action,
                            "unknown",
                            ErrorCode.TOKEN_INVALID,
                            Set.of(),
                            call.remoteAddress(),
                            call.header("user-agent").orElse("")));
            throw new ProblemException(invalid());
        }
        // The file may have been replaced since the call above, so audit the code that was actually used.
        audit.record(given);
    }

    void consumeCode() {
        code.consume();
    }

    Reply run(Call call, BootstrapFeature.Body body) {
        String given = Objects.requireNonNullElse(body.code(), "");
        requireCode(call, given, ACTION);
        String email = Emails.normal(body.email());
        String password = body.password();
        new Checks()
                .that(Emails.valid(email), "/email", "must be an email address")
                .that(password == null || Passwords.acceptable(password), "/password", Passwords.RULE)
                .done();
        String userId = users.byEmail(email).map(User::id).orElseGet(() -> ids.next("usr"));
        Reply reply = mutations.run(
                call, new Actor("user", userId), draft -> fill(draft, call, given, email, body), users::json);
        code.consume();
        return reply;
    }

    private void fill(Draft draft, Call call, String given, String email, BootstrapFeature.Body body) {
        String userId = draft.actor().id();
        spend(draft, given);
        Optional<User> user = users.find(userId);
        user.ifPresentOrElse(found -> Users.recover(draft, found), () -> Users.addFirst(draft, userId, email));
        if (body.password() instanceof String password) {
            passwords.set(draft, userId, password);
        }
        if (!Objects.requireNonNullElse(body.keepSignIn(), false)) {
            authenticators.remove(draft, userId);
            tokens.endSessions(draft, userId, "", "operator recovered");
        }
        String tokenId =
                tokens.issue(draft, "recovery", Scopes.all(), null, draft.now().plus(BootstrapFeature.TOKEN_LIFE));
        Audit.allowed(draft, call, ACTION, userId);
        draft.created()
                .id("user", userId)
                .id("token", tokenId)
                .resource(userId)
                .change(Change.update("user", userId, email, "recovered"));
    }

    /**
     * Marks the code as used in the log, so that only one of two concurrent requests succeeds. The file is deleted
     * afterwards.
     */
    static void spend(Draft draft, String given) {
        String key = "recovery:" + TokenSecrets.hash(given);
        draft.require(new Precondition.Side(Credentials.KIND, key, 0), invalid())
                .side(new SideOperation.Put(
                        Credentials.KIND,
                        key,
                        Json.bytes(Json.object().put("kind", "recovery")),
                        draft.now().plus(REMEMBERED)));
    }

    private static Problem invalid() {
        return Problem.of(ErrorCode.TOKEN_INVALID, "the recovery code is not valid")
                .withHint("create a new one: vt server recover-operator --data-dir DIR");
    }
}
