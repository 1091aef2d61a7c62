package dev.vt.control.iam.principal;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.audit.AuditEntry;
import dev.vt.control.iam.audit.DenyAudits;
import dev.vt.control.iam.auth.CredentialRetention;
import dev.vt.control.iam.auth.Credentials;
import dev.vt.control.iam.auth.RateLimiter;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.control.iam.session.AuthWrites;
import dev.vt.control.iam.session.Client;
import dev.vt.control.iam.session.Passwords;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code POST /v1/auth/token}, which exchanges a client secret, or the ID token of a CI job, for an access token. Rate-limited per
 * client. Thread-safe.
 */
final class TokenMint {
    static final Duration LIFE = Duration.ofMinutes(15);
    private static final String ACTION = "auth.token";
    private static final String EXCHANGE = "urn:ietf:params:oauth:grant-type:token-exchange";
    private static final String TOKEN_TYPE = "urn:ietf:params:oauth:token-type:";
    private static final int MAX_ID_TOKEN = 16 << 10;

    /** The request body: an OAuth 2.0 client credentials grant or token exchange (RFC 8693), as JSON. */
    record Body(
            @Nullable String grantType,
            @Nullable String clientId,
            @Nullable String clientSecret,
            @Nullable String subjectToken,
            @Nullable String subjectTokenType,
            @Nullable List<String> scopes) {
        @Override
        public String toString() {
            return "Body[redacted]";
        }
    }

    private final Principals principals;
    private final IdTokens idTokens;
    private final Passwords passwords;
    private final AuthWrites writes;
    private final DenyAudits denials;
    private final RateLimiter limiter;
    private final Supplier<RateLimiter.Limits> limits;
    private final Clock clock;
    private final SecureRandom random;
    private final CredentialRetention retention;

    TokenMint(
            Principals principals,
            IdTokens idTokens,
            Passwords passwords,
            AuthWrites writes,
            DenyAudits denials,
            RateLimiter limiter,
            Supplier<RateLimiter.Limits> limits,
            Clock clock,
            SecureRandom random,
            CredentialRetention retention) {
        this.principals = principals;
        this.idTokens = idTokens;
        this.passwords = passwords;
        this.writes = writes;
        this.denials = denials;
        this.limiter = limiter;
        this.limits = limits;
        this.clock = clock;
        this.random = random;
        this.retention = retention;
    }

    Endpoint endpoint() {
        return Endpoint.post("auth.token", "/v1/auth/token", Access.anonymous(), this::mint)
                .withoutKey();
    }

    private Reply mint(Call call) {
        Body body = call.body(Body.class);
        new Checks()
                .oneOf("/grant_type", body.grantType(), Set.of("client_credentials", EXCHANGE))
                .required("/client_id", body.clientId())
                .done();
        return Reply.ok(
                EXCHANGE.equals(body.grantType())
                        ? forIdToken(body, Client.of(call))
                        : forSecret(body, Client.of(call)));
    }

    private ObjectNode forIdToken(Body body, Client client) {
        new Checks()
                .required("/subject_token", body.subjectToken())
                .text("/subject_token", body.subjectToken(), MAX_ID_TOKEN)
                .oneOf(
                        "/subject_token_type",
                        body.subjectTokenType(),
                        Set.of(TOKEN_TYPE + "id_token", TOKEN_TYPE + "jwt"))
                .done();
        Optional<Principal> known = principals.byClientId(Objects.requireNonNull(body.clientId()));
        String job;
        try {
            job = idTokens.admit(
                    known.orElseThrow(IdTokens::unknownClient), Objects.requireNonNull(body.subjectToken()));
        } catch (ProblemException e) {
            deny(known, client, e.problem().code());
            throw e;
        }
        Principal principal = known.orElseThrow();
        // Only admitted jobs are counted: the client id is public, so anyone could use up its limit.
        limit("j " + principal.id() + " " + job);
        return issue(principal, scopes(principal, body, client), job, client)
                .put("issued_token_type", TOKEN_TYPE + "access_token");
    }

    private ObjectNode forSecret(Body body, Client client) {
        new Checks().required("/client_secret", body.clientSecret()).done();
        String clientId = Objects.requireNonNull(body.clientId());
        limit("m " + clientId);
        Optional<Principal> known = principals.byClientId(clientId);
        if (!principals.authenticate(passwords, clientId, Objects.requireNonNull(body.clientSecret()), clock.instant())
                || known.isEmpty()) {
            deny(known, client, ErrorCode.INVALID_CREDENTIALS);
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_CREDENTIALS, "the client id or secret is incorrect"));
        }
        Principal principal = known.get();
        return issue(principal, scopes(principal, body, client), principal.id(), client);
    }

    private Set<String> scopes(Principal principal, Body body, Client client) {
        Set<String> scopes =
                body.scopes() == null ? principal.scopes() : new TreeSet<>(Objects.requireNonNull(body.scopes()));
        if (scopes.isEmpty() || !principal.scopes().containsAll(scopes)) {
            deny(Optional.of(principal), client, ErrorCode.INSUFFICIENT_SCOPE);
            throw new ProblemException(Problem.of(
                    ErrorCode.INSUFFICIENT_SCOPE, "the service principal does not have all of the requested scopes"));
        }
        return scopes;
    }

    private void limit(String key) {
        RateLimiter.Count count = limiter.take(key, limits.get().mintsPerPrincipal());
        if (!count.allowed()) {
            throw new ProblemException(Problem.of(
                            ErrorCode.RATE_LIMITED,
                            "rate limit exceeded: more than " + count.limit() + " token requests per minute")
                    .withDetails(Map.of("limit", count.limit(), "retry_after_seconds", count.resetSeconds())));
        }
    }

    /** @param subject the resource of the audit record */
    private ObjectNode issue(Principal principal, Set<String> scopes, String subject, Client client) {
        String token = TokenSecrets.next(TokenSecrets.ACCESS, random);
        Instant[] end = new Instant[1];
        writes.run(new Actor("service_principal", principal.id()), draft -> {
            end[0] = draft.now().plus(LIFE);
            ObjectNode content = Credentials.principal(principal.id(), draft.newId("tok"), scopes, end[0]);
            draft.side(Credentials.store(token, content, retention.until(end[0])));
            Audit.allowed(
                    draft,
                    Owner.org(Objects.requireNonNull(principal.row().orgId())),
                    AuditEntry.allowed(ACTION, subject, scopes, client.address(), client.userAgent()));
        });
        ObjectNode out = Json.object()
                .put("access_token", token)
                .put("token_type", "Bearer")
                .put("expires_in", LIFE.toSeconds())
                .put("expires_at", end[0].toString());
        ArrayNode list = out.putArray("scopes");
        new TreeSet<>(scopes).forEach(list::add);
        return out;
    }

    private void deny(Optional<Principal> principal, Client client, ErrorCode code) {
        denials.record(
                principal
                        .map(known -> new Actor("service_principal", known.id()))
                        .orElse(Actor.system("auth")),
                principal
                        .map(known ->
                                Owner.org(Objects.requireNonNull(known.row().orgId())))
                        .orElse(Owner.NONE),
                AuditEntry.denied(
                        ACTION,
                        principal.map(Principal::id).orElse("unknown"),
                        code,
                        Set.of(),
                        client.address(),
                        client.userAgent()));
    }
}
