package dev.vt.control.iam.principal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.vt.control.crypto.ca.AuthoritySet;
import dev.vt.control.crypto.ca.CertificateAuthority;
import dev.vt.control.crypto.ca.ServerTls;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import dev.vt.kernel.ScopePreset;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the sign-in of CI jobs against an issuer on loopback. */
@SuppressWarnings("NullAway.Init")
class TokenExchangeTest {
    @RegisterExtension
    static final TestServer server = TestServer.still();

    private static final Map<String, String> PULL_REQUESTS =
            Map.of("repository_id", "42", "event_name", "pull_request");

    private static final AtomicInteger configRevision = new AtomicInteger();

    private final AtomicInteger fetches = new AtomicInteger();
    private volatile RSAKey key;
    private HttpsServer https;
    private String issuer;
    private Shop shop;
    private JsonNode principal;
    private String rule;

    @BeforeEach
    void start() throws IOException, JOSEException {
        key = new RSAKeyGenerator(2048).keyID("one").generate();
        CertificateAuthority ca = CertificateAuthority.create(() -> Duration.ofDays(1), Clock.systemUTC());
        https = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        https.setHttpsConfigurator(
                new HttpsConfigurator(ServerTls.issue(ca, List.of(), List.of()).https()));
        issuer = "https://127.0.0.1:" + https.getAddress().getPort();
        serve(
                "/.well-known/openid-configuration",
                () -> Json.object().put("issuer", issuer).put("jwks_uri", issuer + "/keys"));
        serve("/keys", () -> {
            fetches.incrementAndGet();
            return new JWKSet(key.toPublicJWK());
        });
        https.start();
        ObjectNode config = Json.object();
        config.withObject("/document/ci")
                .put("trusted_ca", AuthoritySet.of(ca).pem())
                .putArray("issuers")
                .add(issuer);
        assertThat(server.operator()
                        .ifMatch(configRevision.getAndIncrement())
                        .put("/v1/cluster/config", config)
                        .receiptStatus())
                .isEqualTo("applied");
        shop = Shop.on(server);
        ObjectNode body = Json.object()
                .put("name", "ci")
                .put("without_secret", true)
                .set("scopes", Json.toTree(ScopePreset.PREVIEWS.scopes()));
        TestReply created = shop.client().post(shop.org() + "/service-principals", body);
        assertThat(created.json().path("secret").isNull()).isTrue();
        principal = created.resource();
        rule = trust(issuer, PULL_REQUESTS).id();
    }

    @AfterEach
    void stop() {
        https.stop(0);
    }

    private void serve(String path, Supplier<Object> content) {
        https.createContext(path, exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(content.get().toString().getBytes(UTF_8));
            }
        });
    }

    private TestReply trust(String url, Map<String, String> claims) {
        ObjectNode body = Json.object().set("principal_id", principal.path("id"));
        body.putObject("match").put("provider", "github").put("issuer", url).set("claims", Json.toTree(claims));
        return shop.client().post(shop.org() + "/trust-rules", body);
    }

    private JWTClaimsSet.Builder job() {
        JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder()
                .issuer(issuer)
                .audience(principal.path("client_id").asText())
                .claim("exp", server.now().getEpochSecond() + 300)
                .claim("run_id", "77")
                .claim("sha", "abc123");
        PULL_REQUESTS.forEach(claims::claim);
        return claims;
    }

    private TestReply exchange(JWTClaimsSet.Builder claims, RSAKey signer) throws JOSEException {
        SignedJWT jwt = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256)
                        .keyID(signer.getKeyID())
                        .build(),
                claims.build());
        jwt.sign(new RSASSASigner(signer));
        return exchange(jwt.serialize());
    }

    private TestReply exchange(String token) {
        return server.anonymous()
                .post(
                        "/v1/auth/token",
                        Json.object()
                                .put("grant_type", "urn:ietf:params:oauth:grant-type:token-exchange")
                                .put("subject_token_type", "urn:ietf:params:oauth:token-type:id_token")
                                .put("subject_token", token)
                                .set("client_id", principal.path("client_id")));
    }

    @Test
    void onlyAValidTokenWithTheClaimsOfARuleIsExchanged() throws JOSEException {
        TestClient ci =
                server.with(exchange(job(), key).json().path("access_token").asText());
        assertThat(ci.get(shop.app() + "/previews").status()).isEqualTo(200);
        assertThat(server.everyColumn()).contains("repository:42 run:77 commit:abc123");

        SignedJWT symmetric = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), job().build());
        symmetric.sign(new MACSigner(key.toPublicKey().getEncoded()));
        long now = server.now().getEpochSecond();
        assertThat(List.of(
                        exchange(job().claim("event_name", "pull_request_target"), key),
                        exchange(job().claim("repository_id", null), key),
                        exchange(job().audience("another-service"), key),
                        exchange(job().issuer(issuer + "/other"), key),
                        exchange(job().claim("exp", now - 120), key),
                        exchange(job().claim("exp", null), key),
                        exchange(job().claim("nbf", now + 120), key),
                        exchange(job(), new RSAKeyGenerator(2048).keyID("one").generate()),
                        exchange(symmetric.serialize()),
                        exchange(new PlainJWT(job().build()).serialize()),
                        exchange("bnVsbA.bnVsbA.bnVsbA"),
                        exchange("text")))
                .extracting(TestReply::code)
                .containsOnly("invalid_credentials");
        assertThat(exchange(job().claim("repository_id", "43"), key)
                        .json()
                        .path("detail")
                        .asText())
                .isEqualTo("no trust rule admits a job with repository_id=43");

        shop.client().delete(shop.org() + "/trust-rules/" + rule);
        assertThat(exchange(job(), key).code()).isEqualTo("invalid_credentials");
    }

    @Test
    void keysAreFetchedAtABoundedRateAndOutliveAShortOutage() throws JOSEException {
        RSAKey old = key;
        exchange(job(), old);
        key = new RSAKeyGenerator(2048).keyID("two").generate();
        server.advance(Duration.ofSeconds(11));
        assertThat(exchange(job(), key).status()).isEqualTo(200);
        assertThat(exchange(job(), old).code()).isEqualTo("invalid_credentials");
        assertThat(fetches).hasValue(2);

        https.removeContext("/keys");
        server.advance(Duration.ofMinutes(30));
        assertThat(exchange(job(), key).status()).isEqualTo(200);
        server.advance(Duration.ofMinutes(31));
        assertThat(exchange(job(), key).code()).isEqualTo("unavailable");
    }

    @Test
    void aRuleMustBeNarrowEnoughForThePrincipalsCurrentScopes() throws JOSEException {
        assertThat(trust(issuer, PULL_REQUESTS).receiptStatus()).isEqualTo("unchanged");
        assertThat(List.of(
                        trust(issuer + "/other", PULL_REQUESTS),
                        trust(issuer, Map.of("repository", "acme/shop", "event_name", "push")),
                        trust(issuer, Map.of("repository_id", "42")),
                        trust(issuer, Map.of("repository_id", "42", "event_name", "*"))))
                .extracting(TestReply::code)
                .containsOnly("invalid_argument");

        String path = shop.org() + "/service-principals/" + principal.path("id").asText();
        shop.client().patch(path, Json.object().set("scopes", Json.toTree(ScopePreset.DEPLOYS.scopes())));
        assertThat(exchange(job(), key).toString()).contains("cannot admit the event pull_request");
        assertThat(trust(issuer, Map.of("repository_id", "42", "event_name", "push"))
                        .toString())
                .contains("ref or environment");
        assertThat(CiProvider.GITLAB.weakness(
                        Map.of("project_id", "42", "pipeline_source", "push", "ref", "main"),
                        ScopePreset.DEPLOYS.scopes()))
                .isPresent();
        trust(issuer, Map.of("repository_id", "42", "event_name", "push", "ref", "refs/heads/main"));
        assertThat(exchange(job().claim("event_name", "push").claim("ref", "refs/heads/main"), key)
                        .status())
                .isEqualTo(200);

        shop.client().delete(path);
        assertThat(shop.client().get(shop.org() + "/trust-rules").json().path("items"))
                .isEmpty();
    }
}
