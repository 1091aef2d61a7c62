package dev.vt.control.iam.sso;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** An OpenID Connect provider on the loopback interface. Each code and refresh token works once. Thread-safe. */
final class FakeProvider implements AutoCloseable {
    enum Mode {
        NORMAL,
        DOWN,
        WRONG_CLIENT_SECRET,
        FOREIGN_KEY,
        UNSIGNED
    }

    private record Issued(String subject, String nonce) {}

    /** The claims of the enabled users, by subject. */
    final Map<String, Map<String, Object>> users = new ConcurrentHashMap<>();

    volatile Mode mode = Mode.NORMAL;

    private final Map<String, Issued> grants = new ConcurrentHashMap<>();
    private final ECKey key = new ECKeyGenerator(Curve.P_256).generate();
    private final HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);

    FakeProvider() throws IOException, JOSEException {
        String metadata = """
                {"issuer":"@","authorization_endpoint":"@/auth","token_endpoint":"@/token","jwks_uri":"@/keys",
                 "subject_types_supported":["public"]}""".replace("@", issuer());
        http.createContext("/.well-known", exchange -> respond(exchange, mode == Mode.DOWN ? 503 : 200, metadata));
        http.createContext("/keys", exchange -> respond(exchange, 200, new JWKSet(key).toString()));
        http.createContext("/token", this::token);
        http.start();
    }

    String issuer() {
        return "http://127.0.0.1:" + http.getAddress().getPort();
    }

    /** Signs a user in at the authorization URL, and returns the code. */
    String authorize(String url, String subject) {
        return issue(new Issued(subject, parameter(URI.create(url).getRawQuery(), "nonce")));
    }

    private String issue(Issued issued) {
        String secret = "provider-secret-" + UUID.randomUUID();
        grants.put(secret, issued);
        return secret;
    }

    private void token(HttpExchange exchange) throws IOException {
        if (mode == Mode.WRONG_CLIENT_SECRET) {
            respond(exchange, 401, "{\"error\":\"invalid_client\"}");
            return;
        }
        String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        Issued issued = grants.remove(parameter(form, "code") + parameter(form, "refresh_token"));
        Map<String, Object> user = issued == null ? null : users.get(issued.subject());
        if (issued == null || user == null) {
            respond(exchange, 400, "{\"error\":\"invalid_grant\"}");
            return;
        }
        long now = Instant.now().getEpochSecond();
        JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder()
                .issuer(issuer())
                .audience("vt")
                .subject(issued.subject())
                .claim("nonce", issued.nonce())
                .claim("iat", now)
                .claim("exp", now + 300);
        user.forEach(claims::claim);
        respond(
                exchange,
                200,
                Json.object()
                        .put("token_type", "Bearer")
                        .put("access_token", "unused")
                        .put("refresh_token", issue(issued))
                        .put("id_token", sign(claims.build()))
                        .toString());
    }

    private String sign(JWTClaimsSet claims) throws IOException {
        if (mode == Mode.UNSIGNED) {
            return new PlainJWT(claims).serialize();
        }
        try {
            SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.ES256), claims);
            token.sign(new ECDSASigner(mode == Mode.FOREIGN_KEY ? new ECKeyGenerator(Curve.P_256).generate() : key));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IOException(e);
        }
    }

    private static String parameter(String query, String name) {
        return URLUtils.parseParameters(query).getOrDefault(name, List.of("")).getFirst();
    }

    private static void respond(HttpExchange exchange, int status, String json) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(json.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public void close() {
        http.stop(0);
    }
}
