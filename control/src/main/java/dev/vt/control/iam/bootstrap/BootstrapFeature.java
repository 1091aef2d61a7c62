package dev.vt.control.iam.bootstrap;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.auth.Scopes;
import dev.vt.control.iam.org.Orgs;
import dev.vt.control.iam.session.Passwords;
import dev.vt.control.iam.token.Tokens;
import dev.vt.control.iam.user.Emails;
import dev.vt.control.iam.user.User;
import dev.vt.control.iam.user.Users;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code POST /v1/bootstrap}, which creates the first operator, an org that they own and their first token, once
 * per cluster.
 */
public final class BootstrapFeature implements Feature {
    /**
     * The request body.
     *
     * @param password the console password; without one, the operator has only the token
     * @param keepSignIn with a recovery code: whether the operator retains their authenticator and sessions
     */
    record Body(
            @Nullable String code,
            @Nullable String email,
            @Nullable String password,
            @Nullable String orgName,
            @Nullable Boolean keepSignIn) {
        @Override
        public String toString() {
            return "Body[redacted]";
        }
    }

    static final Duration TOKEN_LIFE = Duration.ofDays(90);

    /** The dependencies of the feature. */
    public record Wiring(
            Mutations mutations,
            Users users,
            Orgs orgs,
            Tokens tokens,
            BootstrapCode code,
            Recovery recovery,
            PasswordReset passwordReset,
            IdSource ids,
            Passwords passwords) {}

    private final Mutations mutations;
    private final Users users;
    private final Orgs orgs;
    private final Tokens tokens;
    private final BootstrapCode code;
    private final Recovery recovery;
    private final PasswordReset passwordReset;
    private final IdSource ids;
    private final Passwords passwords;

    public BootstrapFeature(Wiring wiring) {
        this.mutations = wiring.mutations();
        this.users = wiring.users();
        this.orgs = wiring.orgs();
        this.tokens = wiring.tokens();
        this.code = wiring.code();
        this.recovery = wiring.recovery();
        this.passwordReset = wiring.passwordReset();
        this.ids = wiring.ids();
        this.passwords = wiring.passwords();
    }

    @Override
    public String name() {
        return "bootstrap";
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get("bootstrap.status", "/v1/bootstrap", Access.anonymous(), _ -> status()),
                Endpoint.post("bootstrap.run", "/v1/bootstrap", Access.anonymous(), this::run)
                        .withoutKey(),
                Endpoint.post(
                                "bootstrap.reset_password",
                                "/v1/bootstrap/reset-password",
                                Access.anonymous(),
                                passwordReset::run)
                        .withoutKey()
                        .onThisServer());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(recovery.watch());
    }

    private Reply status() {
        return Reply.ok(Json.object().put("bootstrapped", users.any()));
    }

    private Reply run(Call call) {
        Body body = call.body(Body.class);
        if (users.any()) {
            if (recovery.isPending()) {
                return recovery.run(call, body);
            }
            throw new ProblemException(alreadyDone());
        }
        if (!code.accepts(Objects.requireNonNullElse(body.code(), ""))) {
            throw new ProblemException(Problem.of(ErrorCode.TOKEN_INVALID, "the bootstrap code is not valid")
                    .withHint("read it from the file that the server logged at start-up"));
        }
        String email = Emails.normal(body.email());
        String password = body.password();
        new Checks()
                .that(Emails.valid(email), "/email", "must be an email address")
                .that(password == null || Passwords.acceptable(password), "/password", Passwords.RULE)
                .name("/org_name", body.orgName())
                .done();
        String orgName = Objects.requireNonNull(body.orgName());
        Actor operator = new Actor("user", ids.next("usr"));
        Reply reply = mutations.run(call, operator, draft -> fill(draft, call, email, password, orgName), orgs::json);
        code.consume();
        return reply;
    }

    private void fill(Draft draft, Call call, String email, @Nullable String password, String orgName) {
        String userId = draft.actor().id();
        draft.require(new Precondition.Claim("cluster", "bootstrap", User.key(userId)), alreadyDone());
        Users.addFirst(draft, userId, email);
        if (password != null) {
            passwords.set(draft, userId, password);
        }
        draft.id("user", userId);
        String orgId = orgs.create(draft, orgName, userId, email);
        String tokenId =
                tokens.issue(draft, "bootstrap", Scopes.all(), null, draft.now().plus(TOKEN_LIFE));
        Audit.allowed(draft, call, "bootstrap.run", userId);
        draft.created().id("token", tokenId).resource(orgId);
    }

    private static Problem alreadyDone() {
        return Problem.of(ErrorCode.ALREADY_BOOTSTRAPPED, "this cluster is already bootstrapped")
                .withHint("sign in as the operator, or ask them for an account");
    }
}
