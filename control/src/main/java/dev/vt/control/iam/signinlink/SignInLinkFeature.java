package dev.vt.control.iam.signinlink;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.audit.AuditEntry;
import dev.vt.control.iam.audit.DenyAudits;
import dev.vt.control.iam.auth.Scopes;
import dev.vt.control.iam.auth.TokenAuthenticator;
import dev.vt.control.iam.session.AuthWrites;
import dev.vt.control.iam.session.Client;
import dev.vt.control.iam.session.SignIns;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCategory;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoints that create and redeem sign-in links. */
public final class SignInLinkFeature implements Feature {
    /** The request body that redeems a link. */
    record Redeem(@Nullable String code, @Nullable String totp) {
        @Override
        public String toString() {
            return "Redeem[redacted]";
        }
    }

    private static final String PATH = "/v1/auth/links";
    private static final String CREATE_ACTION = "auth.link_create";
    private static final String REDEEM_ACTION = "auth.link_redeem";

    private final SignInLinks links;
    private final SignIns signIns;
    private final TokenAuthenticator authenticator;
    private final AuthWrites writes;
    private final DenyAudits denials;

    public SignInLinkFeature(
            SignInLinks links,
            SignIns signIns,
            TokenAuthenticator authenticator,
            AuthWrites writes,
            DenyAudits denials) {
        this.links = links;
        this.signIns = signIns;
        this.authenticator = authenticator;
        this.writes = writes;
        this.denials = denials;
    }

    @Override
    public String name() {
        return "sign_in_link";
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.post("auth.links.create", PATH, Access.anyToken(), this::create)
                        .auditedAs(CREATE_ACTION)
                        .withoutKey(),
                Endpoint.post("auth.links.redeem", PATH + "/redeem", Access.anonymous(), this::redeem)
                        .withoutKey());
    }

    private Reply create(Call call) {
        Caller caller = call.caller();
        requireFullUserToken(caller);
        SignInLinks.Issued issued = links.generate();
        writes.run(caller.actor(), draft -> {
            links.store(draft, issued, caller);
            Audit.allowed(draft, call, CREATE_ACTION, caller.tokenId());
        });
        return new Reply.Document(201, RecordJson.write(issued), Map.of());
    }

    private static void requireFullUserToken(Caller caller) {
        if (!caller.actor().type().equals("user") || caller.session() != null) {
            throw new ProblemException(Problem.of(
                    ErrorCode.FORBIDDEN,
                    "a sign-in link requires a user's token, not a service principal or a console session"));
        }
        if (caller.binding() != null || !caller.scopes().containsAll(Scopes.all())) {
            throw new ProblemException(Problem.of(
                            ErrorCode.INSUFFICIENT_SCOPE,
                            "a sign-in link requires a token that has all scopes and is not bound to a resource")
                    .withHint("sign in to the console with your password, or run: vt auth login"));
        }
    }

    private Reply redeem(Call call) {
        Redeem body = call.body(Redeem.class);
        new Checks().required("/code", body.code()).done();
        String code = Objects.requireNonNull(body.code());
        Client client = Client.of(call);
        Caller creator = links.find(code).flatMap(this::creator).orElseThrow(() -> refuse(client));
        return signIns.signInWithToken(
                        REDEEM_ACTION,
                        creator,
                        Objects.requireNonNullElse(body.totp(), ""),
                        client,
                        draft -> SignInLinks.consume(draft, code))
                .reply();
    }

    /** Returns the link's creator, or empty if the token has expired or was revoked, or the user was disabled. */
    private Optional<Caller> creator(SignInLinks.Link link) {
        try {
            return Optional.of(authenticator.holder(new Actor("user", link.userId()), link.tokenId(), Scopes.all()));
        } catch (ProblemException e) {
            if (e.problem().code().category() != ErrorCategory.AUTH) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private ProblemException refuse(Client client) {
        denials.record(
                Actor.system("auth"),
                Owner.NONE,
                AuditEntry.denied(
                        REDEEM_ACTION,
                        "unknown",
                        ErrorCode.TOKEN_INVALID,
                        Set.of(),
                        client.address(),
                        client.userAgent()));
        return new ProblemException(SignInLinks.invalid());
    }
}
