package dev.vt.control.iam.auth;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Authenticator;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.HeldGrant;
import dev.vt.control.framework.http.TokenBinding;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a token or session cookie to a caller, from the credential records and the views. Thread-safe; does not
 * cache.
 */
public final class TokenAuthenticator implements Authenticator {
    private record Row(
            String userId,
            String email,
            Set<String> scopes,
            @Nullable String resource,
            Instant createdAt,
            Instant expiresAt,
            boolean revoked,
            boolean operator,
            boolean disabled) {
        static Row of(ResultSet row) throws SQLException {
            return new Row(
                    row.getString("user_id"),
                    row.getString("email"),
                    Set.of(row.getString("scopes").split(" ")),
                    row.getString("resource"),
                    AggregateRow.instant(row, "created_at"),
                    AggregateRow.instant(row, "expires_at"),
                    row.getBoolean("revoked"),
                    row.getBoolean("operator"),
                    row.getBoolean("disabled"));
        }
    }

    private record Memberships(Map<String, Set<String>> scopes, Map<String, String> roles) {
        /** Any grant makes its holder a guest of the org. A grant on the whole org adds to the role. */
        void add(HeldGrant grant) {
            String orgId = grant.orgId();
            scopes.putIfAbsent(orgId, Set.of());
            roles.putIfAbsent(orgId, "guest");
            if (grant.location().isWholeOrg()) {
                scopes.merge(orgId, grant.scopes(), Scopes::union);
                Stream.of(roles.get(orgId), grant.role())
                        .flatMap(name -> Role.of(name).stream())
                        .max(Comparator.comparingInt(role -> role.scopes().size()))
                        .ifPresent(highest -> roles.put(orgId, highest.text()));
            }
        }
    }

    private record UserToken(Caller caller, Instant createdAt) {}

    private final StateReader state;
    private final CredentialRules rules;
    private final Clock clock;
    private final BiFunction<Handle, String, List<HeldGrant>> grantsOfUser;

    public TokenAuthenticator(
            StateReader state,
            Clock clock,
            BiFunction<Handle, String, List<HeldGrant>> grantsOfUser,
            CredentialRules rules) {
        this.rules = rules;
        this.grantsOfUser = grantsOfUser;
        this.state = state;
        this.clock = clock;
    }

    @Override
    public Caller authenticate(String token) {
        JsonNode content = Json.parse(record(token, "the token is unknown").content());
        return switch (content.path("kind").asText()) {
            case Credentials.TOKEN -> ofUser(content, null, null);
            case Credentials.ACCESS -> ofUser(content, unexpired(content, "the access token has expired"), null);
            case Credentials.PRINCIPAL -> ofPrincipal(content, unexpired(content, "the access token has expired"));
            default -> throw refusal(ErrorCode.UNAUTHORIZED, "the token is unknown");
        };
    }

    @Override
    public Caller session(String cookie) {
        SideRecord record = record(cookie, "the session is unknown");
        JsonNode content = Json.parse(record.content());
        if (!content.path("kind").asText().equals(Credentials.SESSION)) {
            throw refusal(ErrorCode.UNAUTHORIZED, "the session is unknown");
        }
        Instant idleUntil = Instant.parse(content.path("idle_until").asText());
        if (!clock.instant().isBefore(idleUntil)) {
            throw refusal(ErrorCode.TOKEN_EXPIRED, "the session has expired due to inactivity");
        }
        return ofUser(
                content,
                null,
                new Caller.SignIn(
                        record.key(),
                        Instant.parse(content.path("authenticated_at").asText()),
                        idleUntil,
                        TokenSecrets.csrf(cookie)));
    }

    /**
     * Returns the current permissions of a previously authenticated caller, for work that outlives its request.
     *
     * @param scopes the token's scopes at the time of the request
     * @throws ProblemException if the token was revoked, or its holder was disabled or deleted
     */
    public Caller holder(Actor actor, String tokenId, Set<String> scopes) {
        ObjectNode content = Json.object().put("token_id", tokenId);
        if (!actor.type().equals("service_principal")) {
            return ofUser(content, null, null);
        }
        if (state.side(Credentials.KIND, Credentials.revocationKey(tokenId)).isPresent()) {
            throw refusal(ErrorCode.TOKEN_REVOKED, "the token was revoked");
        }
        scopes.forEach(content.put("principal_id", actor.id()).putArray("scopes")::add);
        return ofPrincipal(content, Instant.MAX);
    }

    /** Returns the owner of a resource, unless it is outside the resource that the caller's token is bound to. */
    public Optional<Owner> withinBinding(Caller caller, String id) {
        TokenBinding binding = caller.binding();
        return state.read(handle -> Owners.find(handle, id))
                .filter(owner -> binding == null || binding.place(owner) == TokenBinding.Place.INSIDE);
    }

    private SideRecord record(String secret, String unknown) {
        if (!TokenSecrets.isWellFormed(secret)) {
            throw refusal(ErrorCode.UNAUTHORIZED, "the token is malformed");
        }
        return state.side(Credentials.KIND, TokenSecrets.hash(secret))
                .orElseThrow(() -> refusal(ErrorCode.UNAUTHORIZED, unknown));
    }

    private Instant unexpired(JsonNode content, String otherwise) {
        Instant end = Instant.parse(content.path("expires_at").asText());
        if (!clock.instant().isBefore(end)) {
            throw refusal(ErrorCode.TOKEN_EXPIRED, otherwise);
        }
        return end;
    }

    private Caller ofUser(JsonNode content, @Nullable Instant end, Caller.@Nullable SignIn session) {
        String tokenId = content.path("token_id").asText();
        UserToken token = state.read(handle -> {
            Row row = find(handle, tokenId).orElseThrow(() -> refusal(ErrorCode.UNAUTHORIZED, "the token is unknown"));
            if (row.revoked()) {
                throw refusal(ErrorCode.TOKEN_REVOKED, "the token was revoked");
            }
            if (!clock.instant().isBefore(row.expiresAt())) {
                throw refusal(ErrorCode.TOKEN_EXPIRED, "the token has expired");
            }
            if (row.disabled()) {
                throw refusal(ErrorCode.USER_DISABLED, "the user is disabled");
            }
            Memberships memberships = memberships(handle, row.userId(), row.email());
            List<HeldGrant> grants = grantsOfUser.apply(handle, row.userId());
            grants.forEach(memberships::add);
            Caller caller = new Caller(
                    new Actor("user", row.userId()),
                    tokenId,
                    row.scopes(),
                    row.operator(),
                    memberships.scopes(),
                    memberships.roles(),
                    binding(handle, row.resource()),
                    end == null || row.expiresAt().isBefore(end) ? row.expiresAt() : end,
                    session,
                    grants,
                    Map.of());
            return new UserToken(caller, row.createdAt());
        });
        return token.caller().barredFrom(rules.check(token.caller(), token.createdAt()));
    }

    /** The scopes are those granted to the token, limited to those that the principal still has. */
    private Caller ofPrincipal(JsonNode content, Instant end) {
        String principalId = content.path("principal_id").asText();
        return state.read(handle -> {
            PrincipalRow row = PrincipalRow.find(handle, principalId)
                    .orElseThrow(() -> refusal(ErrorCode.TOKEN_REVOKED, "the service principal was deleted"));
            Set<String> scopes = new HashSet<>(row.scopes());
            Set<String> given = new HashSet<>();
            content.path("scopes").forEach(scope -> given.add(scope.asText()));
            scopes.retainAll(given);
            return new Caller(
                    new Actor("service_principal", principalId),
                    content.path("token_id").asText(),
                    scopes,
                    row.scopes().stream().anyMatch(Scopes.ofOperators()::contains),
                    Map.of(row.orgId(), row.scopes()),
                    Map.of(row.orgId(), "service_principal"),
                    binding(handle, row.resource()),
                    end,
                    null,
                    List.of(),
                    Map.of());
        });
    }

    private record PrincipalRow(
            String orgId, Set<String> scopes, @Nullable String resource) {
        static Optional<PrincipalRow> find(Handle handle, String id) {
            return handle.createQuery(
                            "SELECT org_id, scopes, resource FROM service_principals WHERE id = :id AND deleted_at IS"
                                    + " NULL")
                    .bind("id", id)
                    .map((row, context) -> new PrincipalRow(
                            row.getString("org_id"),
                            Set.of(row.getString("scopes").split(" ")),
                            row.getString("resource")))
                    .findOne();
        }
    }

    private static @Nullable TokenBinding binding(Handle handle, @Nullable String resource) {
        if (resource == null) {
            return null;
        }
        return Owners.find(handle, resource)
                .filter(owner -> owner.orgId() != null)
                .map(owner -> new TokenBinding(resource, owner))
                .orElseThrow(
                        () -> refusal(ErrorCode.UNAUTHORIZED, "the resource that the token is bound to is unknown"));
    }

    private static Optional<Row> find(Handle handle, String tokenId) {
        return handle.createQuery("""
            SELECT t.user_id, t.scopes, t.resource, t.expires_at, t.deleted_at IS NOT NULL AS revoked,
                   t.created_at, u.email, u.operator, u.disabled
            FROM tokens t JOIN users u ON u.id = t.user_id
            WHERE t.id = :id\
            """)
                .bind("id", tokenId)
                .map((row, context) -> Row.of(row))
                .findOne();
    }

    /**
     * Includes deleted orgs, so that their members can see that they were deleted. A member who was added before having
     * an account is matched by email address.
     */
    private static Memberships memberships(Handle handle, String userId, String email) {
        List<String[]> rows = handle.createQuery("""
            SELECT m.org_id, m.role, o.developers_may_exec
            FROM org_members m JOIN orgs o ON o.id = m.org_id
            WHERE (m.user_id = :user OR (m.user_id IS NULL AND m.email = :email)) AND m.deleted_at IS NULL\
            """)
                .bind("user", userId)
                .bind("email", email)
                .map((row, context) -> new String[] {
                    row.getString("org_id"), row.getString("role"), Boolean.toString(row.getBoolean(3))
                })
                .list();
        Map<String, Set<String>> scopes = new HashMap<>();
        Map<String, String> roles = new HashMap<>();
        for (String[] row : rows) {
            Role.of(row[1]).ifPresent(role -> {
                scopes.put(row[0], role.scopes(Boolean.parseBoolean(row[2])));
                roles.put(row[0], role.text());
            });
        }
        return new Memberships(scopes, roles);
    }

    private static ProblemException refusal(ErrorCode code, String detail) {
        return new ProblemException(Problem.of(code, detail));
    }
}
