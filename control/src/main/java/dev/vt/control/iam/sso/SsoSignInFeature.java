package dev.vt.control.iam.sso;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Handler;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.iam.audit.AuditEntry;
import dev.vt.control.iam.audit.DenyAudits;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.control.iam.session.Client;
import dev.vt.control.iam.session.SessionResponse;
import dev.vt.control.iam.session.SignIns;
import dev.vt.control.iam.ssoprovider.Assertion;
import dev.vt.control.iam.ssoprovider.OidcClient;
import dev.vt.control.iam.ssoprovider.SsoProvider;
import dev.vt.control.iam.ssoprovider.SsoProviders;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ProblemException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Serves the endpoints that the console calls before and after it sends a user to an identity provider. */
public record SsoSignInFeature(
        SsoProviders providers, SsoSignIns signIns, SignInMethods methods, DenyAudits denials, SecureRandom random)
        implements Feature {
    @Ref("SsoChoices")
    record Choices(List<String> providers) {}

    record Start(
            @Name String provider,

            @Doc("Make the provider ask for credentials again.") @OmitEmpty
            boolean reauthenticate) {}

    @Ref("SsoFlow")
    record Started(
            @Doc("Where to send the browser.") String url,
            String redirectUri,
            @Doc("The provider must return this value.") String state,

            @Doc("A secret to store in the browser until the provider returns.")
            String flow) {
        @Override
        public String toString() {
            return "Started[redacted]";
        }
    }

    record Finish(
            @Name String provider,
            @Text(min = 43, max = 100) String flow,
            @Text(max = 8000, pattern = "\\S") String code,

            @Doc("Links the identity to the invited user. Only for a sign-in.") @Text(max = 100) @Nullable
            String invitation) {
        @Override
        public String toString() {
            return "Finish[redacted]";
        }
    }

    private interface Completion {
        SignIns.SignedIn complete(Call call, SsoProvider provider, Assertion assertion);
    }

    private static final String PATH = "/v1/auth/sso";

    @Override
    public String name() {
        return "sso";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get(
                                "auth.sso.providers",
                                PATH,
                                Access.anonymous(),
                                _ -> Reply.ok(RecordJson.write(new Choices(providers.names()))))
                        .withSignature(new Signature(
                                "List the names of the identity providers", Signature.Kind.GET, null, Choices.class)),
                Endpoint.get("auth.methods", "/v1/auth/methods", Access.session(), this::ownMethods)
                        .withSignature(new Signature(
                                "Get the ways in which the caller can sign in",
                                Signature.Kind.GET,
                                null,
                                UserMethods.class)),
                Endpoint.post("auth.sso.start", PATH + "/start", Access.anonymous(), this::start)
                        .withoutKey()
                        .withSignature(new Signature(
                                "Start a sign-in at an identity provider",
                                Signature.Kind.GET,
                                Start.class,
                                Started.class)),
                finishing(
                        "login",
                        "Sign in with a provider's code and set the session cookie",
                        Access.anonymous(),
                        this::login),
                finishing(
                                "link",
                                "Link the caller to the identity of a provider's code",
                                Access.session(),
                                inSession(signIns::link))
                        .auditedAs(SsoSignIns.LINK)
                        .withStepUp(),
                finishing(
                                "step-up",
                                "Confirm the caller's identity with a provider's code",
                                Access.session(),
                                inSession(signIns::stepUp))
                        .auditedAs(SsoSignIns.STEP_UP));
    }

    private static Endpoint finishing(String verb, String summary, Access access, Handler handler) {
        return Endpoint.post("auth.sso." + verb.replace('-', '_'), PATH + "/" + verb, access, handler)
                .withoutKey()
                .withSignature(new Signature(summary, Signature.Kind.GET, Finish.class, SessionResponse.class));
    }

    private Reply ownMethods(Call call) {
        return Reply.ok(RecordJson.write(
                methods.of(call.caller().actor().id(), call.caller().operator())));
    }

    private Reply start(Call call) {
        Start body = RequestReader.read(call.bodyObject(), Start.class);
        SsoProvider provider = providers.named(body.provider());
        OidcClient client = providers.connect(provider);
        String flow = TokenSecrets.next("vt_sso_", random);
        String url = client.authorizationUrl(flow, body.reauthenticate()).toString();
        return Reply.ok(RecordJson.write(new Started(url, provider.redirectUri(), client.state(flow), flow)));
    }

    private Reply login(Call call) {
        Finish body = RequestReader.read(call.bodyObject(), Finish.class);
        String invitation = body.invitation();
        try {
            return finish(
                    call,
                    body,
                    invitation == null
                            ? signIns::login
                            : (_, provider, assertion) ->
                                    signIns.acceptInvitation(call, provider, assertion, invitation));
        } catch (ProblemException e) {
            Client client = Client.of(call);
            denials.record(
                    Actor.system("auth"),
                    Owner.NONE,
                    AuditEntry.denied(
                            SsoSignIns.LOGIN,
                            "unknown",
                            e.problem().code(),
                            Set.of(),
                            client.address(),
                            client.userAgent()));
            throw e;
        }
    }

    private Handler inSession(Completion completion) {
        return call -> {
            Finish body = RequestReader.read(call.bodyObject(), Finish.class);
            new Checks()
                    .that(body.invitation() == null, "/invitation", "is allowed only for a sign-in")
                    .done();
            return finish(call, body, completion);
        };
    }

    private Reply finish(Call call, Finish body, Completion completion) {
        SsoProvider provider = providers.named(body.provider());
        return completion
                .complete(call, provider, providers.connect(provider).redeem(body.flow(), body.code()))
                .reply();
    }
}
