package dev.vt.control.iam.sso;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JOSEException;
import dev.vt.control.testing.People;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests single sign-on through the API. Each test has its own provider, which knows one user. */
class SsoTest {
    @RegisterExtension
    static final TestServer server = new TestServer();

    private static final AtomicInteger NEXT = new AtomicInteger();
    private static final String CLIENT_SECRET = "provider-secret-of-the-client";

    private final FakeProvider provider = new FakeProvider();
    private final String name = "corp" + NEXT.incrementAndGet();
    private final String email = "ann@" + name + ".example";
    private final Map<String, Object> claims =
            new ConcurrentHashMap<>(Map.of("email", email, "email_verified", true, "groups", List.of("team")));
    private String providerPath = "";
    private String mappingPath = "";

    SsoTest() throws IOException, JOSEException {}

    @BeforeEach
    void register() {
        provider.users.put("ann", claims);
        claims.put("auth_time", server.now().getEpochSecond());
        providerPath = "/v1/sso-providers/" + createProvider(provider.issuer()).id();
        mappingPath = org() + "/group-mappings/" + map("developer").id();
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    private static String org() {
        return "/v1/orgs/" + server.orgId();
    }

    private TestReply createProvider(String issuer) {
        ObjectNode body = Json.object().put("name", name).put("issuer", issuer).put("client_secret", CLIENT_SECRET);
        body.putObject("settings").put("client_id", "vt").put("console_url", server.origin());
        return server.operator().post("/v1/sso-providers", body);
    }

    private TestReply map(String role) {
        return server.operator()
                .post(
                        org() + "/group-mappings",
                        Json.object()
                                .put("provider", name)
                                .put("group", "team")
                                .put("role", role)
                                .put("resource", server.orgId()));
    }

    private ObjectNode returnFromProvider(String subject) {
        JsonNode flow = server.anonymous()
                .post("/v1/auth/sso/start", Json.object().put("provider", name))
                .json();
        return Json.object()
                .put("provider", name)
                .put("flow", flow.path("flow").asText())
                .put("code", provider.authorize(flow.path("url").asText(), subject));
    }

    private TestReply login() {
        return server.anonymous().post("/v1/auth/sso/login", returnFromProvider("ann"));
    }

    private static TestClient session(TestReply signedIn) {
        assertThat(signedIn.status()).as(signedIn.toString()).isEqualTo(200);
        return server.anonymous()
                .header("Cookie", signedIn.header("Set-Cookie").split(";", 2)[0])
                .header("Origin", server.origin())
                .header("X-CSRF-Token", signedIn.json().path("csrf_token").asText());
    }

    private static TestReply createToken(TestClient client) {
        ObjectNode body = Json.object().put("name", "test");
        body.putArray("scopes").add("orgs:read");
        return client.key("new-token-" + NEXT.incrementAndGet()).post("/v1/auth/tokens", body);
    }

    /** Lets time pass, and wakes the recheck by a change of the provider. */
    private void pass(Duration time) {
        server.advance(time);
        assertThat(server.operator()
                        .patch(providerPath, Json.object().put("client_secret", CLIENT_SECRET + NEXT.incrementAndGet()))
                        .status())
                .isEqualTo(200);
    }

    private static void awaitStatus(TestClient client, int status) {
        await("status " + status, () -> client.get(org()).status() == status);
    }

    private static String identityPath(TestReply signedIn) {
        return "/v1/sso-identities/"
                + server.operator()
                        .get("/v1/sso-identities?user_id="
                                + signedIn.json().path("user_id").asText())
                        .json()
                        .at("/items/0/id")
                        .asText();
    }

    @Test
    void aRefusedUserLosesSessionsAndTokensUntilTheNextSignIn() {
        TestReply signedIn = login();
        TestClient session = session(signedIn);
        TestClient token =
                server.with(createToken(session).json().path("secret").asText());
        assertThat(token.get(org()).status()).isEqualTo(200);
        assertThat(server.everyColumn()).doesNotContain("provider-secret");

        provider.users.clear();
        pass(Duration.ofMinutes(5));
        awaitStatus(session, 401);
        assertThat(token.get(org()).code()).isEqualTo("user_disabled");
        assertThat(server.operator().delete(identityPath(signedIn)).code()).isEqualTo("invalid_state");

        provider.users.put("ann", claims);
        assertThat(login().status()).isEqualTo(200);
        assertThat(token.get(org()).status()).isEqualTo(200);
        assertThat(session.get(org()).code()).isEqualTo("token_revoked");
    }

    @Test
    void aFailingProviderSuspendsOnlyAfterTheGraceAndUntilItRecovers() {
        TestClient session = session(login());
        provider.mode = FakeProvider.Mode.WRONG_CLIENT_SECRET;
        pass(Duration.ofMinutes(50));
        await(
                "the problem",
                () -> server.operator()
                        .get("/v1/problems")
                        .json()
                        .toString()
                        .contains(name + " failed: invalid_client"));
        assertThat(session.get(org()).status()).isEqualTo(200);

        pass(Duration.ofMinutes(11));
        awaitStatus(session, 403);
        provider.mode = FakeProvider.Mode.NORMAL;
        pass(Duration.ZERO);
        awaitStatus(session, 200);
    }

    @Test
    void grantsFollowGroupsAndMappings() {
        TestClient session = session(login());
        claims.put("groups", List.of());
        pass(Duration.ofMinutes(5));
        awaitStatus(session, 404);
        claims.put("groups", "team");
        pass(Duration.ofMinutes(5));
        awaitStatus(session, 200);
        server.operator().delete(mappingPath);
        awaitStatus(session, 404);
    }

    @Test
    void anInvalidOrInsufficientAssertionCreatesNoUser() {
        Map<String, Object> faults = Map.of(
                "iss",
                "https://other.example",
                "aud",
                "other",
                "nonce",
                "other",
                "exp",
                1,
                "email_verified",
                false,
                "email",
                "no address",
                "groups",
                List.of("unmapped"));
        faults.forEach((claim, value) -> {
            Map<String, Object> changed = new HashMap<>(claims);
            changed.put(claim, value);
            provider.users.put("ann", changed);
            assertThat(login().code()).as(claim).isEqualTo("sso_failed");
        });
        provider.users.put("ann", claims);
        for (FakeProvider.Mode mode : List.of(FakeProvider.Mode.FOREIGN_KEY, FakeProvider.Mode.UNSIGNED)) {
            provider.mode = mode;
            assertThat(login().code()).as(mode.name()).isEqualTo("sso_failed");
        }
        provider.mode = FakeProvider.Mode.NORMAL;
        claims.remove("groups");
        assertThat(login().json().path("detail").asText()).contains("no claim named groups");
        assertThat(server.operator().get("/v1/users?email=" + email).json().path("items"))
                .isEmpty();
    }

    @Test
    void aSessionLinksAnExistingUserButAnAddressDoesNot() {
        People.Person local = People.user(server, email);
        assertThat(login().code()).isEqualTo("sso_failed");

        TestReply linked = local.console().post("/v1/auth/sso/link", returnFromProvider("ann"));
        assertThat(login().json().path("user_id").asText()).isEqualTo(local.userId());
        assertThat(People.login(server, email, People.PASSWORD).code()).isEqualTo("sso_required");
        assertThat(People.user(server, "other." + email)
                        .console()
                        .post("/v1/auth/sso/link", returnFromProvider("ann"))
                        .code())
                .isEqualTo("sso_failed");
        assertThat(server.operator().delete(providerPath).code()).isEqualTo("has_children");

        server.operator().delete(identityPath(linked));
        assertThat(People.signIn(server, local.userId(), email)
                        .console()
                        .get(org())
                        .code())
                .isEqualTo("not_found");
        assertThat(server.operator().delete(providerPath).status()).isEqualTo(200);
    }

    @Test
    void anInvitationLinksItsUserOnce() {
        TestReply invited = server.operator().post("/v1/users", Json.object().put("email", "invited." + email));
        Supplier<TestReply> accept = () -> server.anonymous()
                .post(
                        "/v1/auth/sso/login",
                        returnFromProvider("ann")
                                .put("invitation", invited.json().path("secret").asText()));
        assertThat(accept.get().json().path("user_id").asText()).isEqualTo(invited.id());
        assertThat(accept.get().code()).isEqualTo("token_invalid");
    }

    @Test
    void aRefusedOperatorCanStillSignInWithAPassword() {
        String userId = People.member(server, email, "admin").userId();
        server.operator()
                .post("/v1/users/" + userId + "/operator", Json.object().put("operator", true));
        TestClient session = session(
                People.signIn(server, userId, email).console().post("/v1/auth/sso/link", returnFromProvider("ann")));
        TestClient token =
                server.with(createToken(session).json().path("secret").asText());
        provider.users.clear();
        pass(Duration.ofMinutes(5));
        awaitStatus(token, 403);
        assertThat(People.signIn(server, userId, email).console().get(org()).status())
                .isEqualTo(200);
    }

    @Test
    void stepUpNeedsARecentAuthenticationOfTheSameIdentity() {
        claims.put("auth_time", server.now().minus(Duration.ofMinutes(11)).getEpochSecond());
        TestClient session = session(login());
        assertThat(createToken(session).code()).isEqualTo("step_up_required");
        assertThat(session.post("/v1/auth/sso/step-up", returnFromProvider("ann"))
                        .code())
                .isEqualTo("sso_failed");

        claims.put("auth_time", server.now().getEpochSecond());
        provider.users.put("bob", claims);
        assertThat(session.post("/v1/auth/sso/step-up", returnFromProvider("bob"))
                        .code())
                .isEqualTo("sso_failed");
        assertThat(createToken(session(session.post("/v1/auth/sso/step-up", returnFromProvider("ann"))))
                        .status())
                .isEqualTo(201);
    }

    @Test
    void aSignInWithASecondFactorEndsTheSessionsWithoutOne() {
        claims.put("amr", List.of("otp"));
        TestClient weak = session(login());
        assertThat(weak.get("/v1/auth/methods").json().path("second_factor").asBoolean(true))
                .isFalse();
        claims.put("amr", List.of("pwd", "otp"));
        assertThat(session(login())
                        .get("/v1/auth/methods")
                        .json()
                        .path("second_factor")
                        .asBoolean())
                .isTrue();
        assertThat(weak.get(org()).code()).isEqualTo("token_revoked");
    }

    @Test
    void wrongSettingsAreRefusedWithTheirCause() {
        assertThat(createProvider("not a URL").code()).isEqualTo("invalid_argument");
        assertThat(createProvider(provider.issuer() + "/").json().path("detail").asText())
                .contains("issuer is");
        assertThat(createProvider(provider.issuer() + "/realm")
                        .json()
                        .path("detail")
                        .asText())
                .contains("status 404");
        assertThat(map("owner").code()).isEqualTo("invalid_argument");
        assertThat(map("developer").code()).isEqualTo("name_taken");
        provider.mode = FakeProvider.Mode.DOWN;
        assertThat(server.anonymous()
                        .post("/v1/auth/sso/start", Json.object().put("provider", name))
                        .code())
                .isEqualTo("sso_unavailable");
    }
}
