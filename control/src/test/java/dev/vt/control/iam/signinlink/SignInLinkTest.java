package dev.vt.control.iam.signinlink;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.iam.auth.Scopes;
import dev.vt.control.testing.People;
import dev.vt.control.testing.TestAuthenticator;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a sign-in link works once and grants nothing that its token lacks. */
class SignInLinkTest {
    @RegisterExtension
    static final TestServer server = TestServer.still();

    private static final List<String> ALL_SCOPES = List.copyOf(Scopes.all());

    private static TestReply create(TestClient client) {
        return client.send("POST", "/v1/auth/links", null);
    }

    private static String link(TestClient client) {
        TestReply created = create(client);
        assertThat(created.status()).as(created.toString()).isEqualTo(201);
        return created.json().path("code").asText();
    }

    private static TestReply redeem(String code) {
        return redeem(code, "");
    }

    private static TestReply redeem(String code, String totp) {
        return server.anonymous()
                .post("/v1/auth/links/redeem", Json.object().put("code", code).put("totp", totp));
    }

    private static TestClient session(TestReply signedIn) {
        assertThat(signedIn.status()).as(signedIn.toString()).isEqualTo(200);
        return server.anonymous()
                .header("Cookie", signedIn.header("Set-Cookie").split(";", 2)[0])
                .header("Origin", server.origin())
                .header("X-CSRF-Token", signedIn.json().path("csrf_token").asText());
    }

    /** Calls an operation that requires step-up authentication. */
    private static TestReply createToken(TestClient client, Duration life) {
        ObjectNode body = Json.object()
                .put("name", "test")
                .put("expires_at", server.now().plus(life).toString());
        ALL_SCOPES.forEach(body.putArray("scopes")::add);
        return client.key("token-" + System.nanoTime()).post("/v1/auth/tokens", body);
    }

    @Test
    void aLinkSignsInOnceIsAuditedAndIsNotStored() {
        People.Person person = People.user(server, "once@example.com");
        String code = link(person.token(ALL_SCOPES, null));
        assertThat(server.with(code).get("/v1/auth/whoami").code()).isEqualTo("unauthorized");
        assertThat(server.everyColumn()).doesNotContain(code);

        TestReply whoami = session(redeem(code)).get("/v1/auth/whoami");

        assertThat(whoami.json().path("actor_id").asText()).isEqualTo(person.userId());
        assertThat(redeem(code).code()).isEqualTo("token_invalid");
        assertThat(server.everyColumn()).contains("auth.link_create", "auth.link_redeem");
    }

    @Test
    void onlyOneOfConcurrentRedemptionsSucceeds() throws InterruptedException, ExecutionException {
        String code = link(server.operator());
        Callable<Integer> attempt = () -> redeem(code).status();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Integer>> done = threads.invokeAll(List.of(attempt, attempt, attempt));

            assertThat(List.of(done.get(0).get(), done.get(1).get(), done.get(2).get()))
                    .containsExactlyInAnyOrder(200, 401, 401);
        }
    }

    @Test
    void aLinkExpires() {
        String code = link(server.operator());
        server.advance(SignInLinks.LIFE);

        assertThat(redeem(code).code()).isEqualTo("token_invalid");
    }

    @Test
    void otherSecretsAreNotLinks() {
        assertThat(redeem(server.bootstrapped().token()).code()).isEqualTo("token_invalid");
        assertThat(redeem("vt_link_short").code()).isEqualTo("token_invalid");
    }

    @Test
    void onlyAUsersFullTokenCreatesALink() {
        People.Person person = People.member(server, "scoped@example.com", "owner");
        ObjectNode ci = Json.object().put("name", "ci");
        ci.putArray("scopes").add("apps:read");
        TestReply principal = server.operator().post("/v1/orgs/" + server.orgId() + "/service-principals", ci);
        TestReply minted = server.anonymous()
                .post(
                        "/v1/auth/token",
                        Json.object()
                                .put("grant_type", "client_credentials")
                                .put(
                                        "client_id",
                                        principal.resource().path("client_id").asText())
                                .put(
                                        "client_secret",
                                        principal.json().path("secret").asText()));

        assertThat(create(person.token(List.of("apps:read"), null)).code()).isEqualTo("insufficient_scope");
        assertThat(create(person.token(ALL_SCOPES, server.orgId())).code()).isEqualTo("insufficient_scope");
        assertThat(create(person.console()).code()).isEqualTo("forbidden");
        assertThat(create(server.with(minted.json().path("access_token").asText()))
                        .code())
                .isEqualTo("forbidden");
    }

    @Test
    void revokingTheTokenOrDisablingTheUserInvalidatesTheLink() {
        People.Person person = People.user(server, "revoked@example.com");
        TestClient token = person.token(ALL_SCOPES, null);
        String ofRevoked = link(token);
        String ofDisabled = link(person.token(ALL_SCOPES, null));

        person.console()
                .delete("/v1/auth/tokens/"
                        + token.get("/v1/auth/whoami").json().at("/token/id").asText());
        assertThat(redeem(ofRevoked).code()).isEqualTo("token_invalid");
        server.operator().post("/v1/users/" + person.userId() + "/disable", Json.object());
        assertThat(redeem(ofDisabled).code()).isEqualTo("token_invalid");
    }

    @Test
    void theSessionExpiresWithTheToken() {
        TestReply token = createToken(server.operator(), Duration.ofHours(1));

        TestReply signedIn = redeem(link(server.with(token.json().path("secret").asText())));

        assertThat(Instant.parse(signedIn.json().path("expires_at").asText()))
                .isBeforeOrEqualTo(server.now().plus(Duration.ofHours(1)));
    }

    @Test
    void aLinkDoesNotReplaceThePasswordForStepUp() {
        TestClient session =
                session(redeem(link(People.user(server, "stepup@example.com").token(ALL_SCOPES, null))));
        assertThat(session.send("POST", "/v1/auth/totp", null).code()).isEqualTo("step_up_required");

        TestClient steppedUp =
                session(session.post("/v1/auth/step-up", Json.object().put("password", People.PASSWORD)));

        assertThat(steppedUp.send("POST", "/v1/auth/totp", null).status()).isEqualTo(200);
    }

    @Test
    void anAuthenticatorCodeIsRequiredAndAWrongOneKeepsTheLinkValid() {
        People.Person person = People.user(server, "totp@example.com");
        TestAuthenticator phone = TestAuthenticator.confirmed(server, person);
        String code = link(person.token(ALL_SCOPES, null));

        assertThat(redeem(code).code()).isEqualTo("step_up_required");
        assertThat(redeem(code, "no code").code()).isEqualTo("invalid_credentials");
        TestClient session = session(redeem(code, phone.nextCode()));
        assertThat(createToken(session, Duration.ofDays(1)).status()).isEqualTo(201);
    }

    @Test
    void aUserWithoutAPasswordDoesNotSkipStepUp() {
        TestClient session = session(redeem(link(server.operator())));

        assertThat(createToken(session, Duration.ofDays(1)).code()).isEqualTo("step_up_required");
        assertThat(session.send("POST", "/v1/auth/totp", null).code()).isEqualTo("step_up_required");
        assertThat(session.send("POST", "/v1/cli-sessions", null).code()).isEqualTo("step_up_required");
        assertThat(session.post("/v1/auth/step-up", Json.object().put("password", ""))
                        .code())
                .isEqualTo("invalid_credentials");
    }
}
