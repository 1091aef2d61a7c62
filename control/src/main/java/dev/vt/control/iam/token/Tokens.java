package dev.vt.control.iam.token;

import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.CredentialRetention;
import dev.vt.control.iam.auth.Credentials;
import dev.vt.control.iam.auth.Gatekeeper;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The facade for tokens: looks them up, and creates and revokes them in another feature's batch. Thread-safe. */
public final class Tokens {
    /** The limit on concurrent console sessions per user. */
    static final int MAX_SESSIONS = 100;

    private final StateReader state;
    private final SecureRandom random;
    private final CredentialRetention retention;

    public Tokens(StateReader state, SecureRandom random, CredentialRetention retention) {
        this.state = state;
        this.random = random;
        this.retention = retention;
    }

    /**
     * Extends step-up authentication to bearer tokens, which the gate exempts. Only a sign-in of the CLI counts, because
     * its approval needed step-up, while any token can create a personal token.
     */
    public static void requireRecentSignIn(StateReader state, Caller caller, Instant now) {
        boolean recent = caller.session() != null
                || state.read(handle -> handle.createQuery("SELECT * FROM tokens WHERE id = :id AND kind = 'cli'")
                                .bind("id", caller.tokenId())
                                .map((row, context) -> Token.of(row))
                                .findOne())
                        .filter(token -> token.row()
                                .createdAt()
                                .plus(Gatekeeper.PASSWORD_AGE)
                                .isAfter(now))
                        .isPresent();
        if (!recent) {
            throw new ProblemException(Problem.of(
                            ErrorCode.STEP_UP_REQUIRED,
                            "this needs a sign-in that was approved in the console within the last 10 minutes")
                    .withHint("vt auth login"));
        }
    }

    /** Finds one of the user's own tokens, even if it was revoked. */
    public Optional<Token> find(String userId, String id) {
        return state.read(handle -> handle.createQuery("SELECT * FROM tokens WHERE id = :id AND user_id = :user")
                .bind("id", id)
                .bind("user", userId)
                .map((row, context) -> Token.of(row))
                .findOne());
    }

    /**
     * Adds a personal token for the draft's actor, and sets it as the draft's one-time secret.
     *
     * @param resource an org, or null
     * @return the new token's id
     */
    public String issue(Draft draft, String name, Set<String> scopes, @Nullable String resource, Instant expiresAt) {
        TokenEvent.Created created =
                new TokenEvent.Created("personal", name, scopes.stream().toList(), resource, expiresAt);
        String id = draft.newId("tok");
        add(draft, id, created);
        return id;
    }

    void add(Draft draft, String id, TokenEvent.Created created) {
        String token = TokenSecrets.next(TokenSecrets.PERSONAL, random);
        draft.expect(Token.key(id), 0)
                .append(encode(id, created))
                .side(Credentials.store(
                        token,
                        Credentials.token(id, draft.actor().id(), created.expiresAt()),
                        retention.until(created.expiresAt())))
                .secret(token);
    }

    /**
     * Adds the token of a sign-in to the draft. The caller stores its credentials.
     *
     * @param kind {@code cli} or {@code console}
     * @return the new token's id
     */
    public static String createSignIn(Draft draft, String kind, String name, Set<String> scopes, Instant expiresAt) {
        String id = draft.newId("tok");
        TokenEvent.Created created =
                new TokenEvent.Created(kind, name, scopes.stream().toList(), null, expiresAt);
        draft.expect(Token.key(id), 0).append(encode(id, created));
        return id;
    }

    /** Revokes a sign-in. Returns false if it does not exist or was already revoked. */
    public boolean end(Draft draft, String userId, String tokenId, String reason) {
        Optional<Token> token =
                find(userId, tokenId).filter(found -> !found.row().deleted());
        token.ifPresent(found -> draft.expect(Token.key(tokenId), found.row().resourceVersion())
                .append(encode(tokenId, new TokenEvent.Revoked(reason))));
        return token.isPresent();
    }

    /** Returns when the oldest of the user's valid tokens was created. */
    public Optional<Instant> oldestCreatedAt(String userId, Instant now) {
        return state.read(handle -> handle.select(
                        "SELECT * FROM tokens WHERE user_id = ? AND deleted_at IS NULL AND expires_at > ? ORDER BY id LIMIT 1",
                        userId,
                        now.atOffset(ZoneOffset.UTC))
                .map((row, _) -> Token.of(row).row().createdAt())
                .findOne());
    }

    /** Returns the id of the token's user. */
    public Optional<String> ownerOf(String tokenId) {
        return state.read(handle -> handle.createQuery("SELECT user_id FROM tokens WHERE id = :id")
                .bind("id", tokenId)
                .mapTo(String.class)
                .findOne());
    }

    /** Revokes all of the user's console sessions except the one with the given token. */
    public void endSessions(Draft draft, String userId, String exceptTokenId, String reason) {
        sessions(userId, draft.now()).stream()
                .map(session -> session.row().id())
                .filter(id -> !id.equals(exceptTokenId))
                .forEach(id -> end(draft, userId, id, reason));
    }

    /**
     * Revokes the oldest sessions so that a new one fits within the limit. The limit keeps revoking all sessions within
     * one batch.
     */
    public void evictOldestSessions(Draft draft, String userId) {
        sessions(userId, draft.now()).stream()
                .skip(MAX_SESSIONS - 1)
                .forEach(session -> end(draft, userId, session.row().id(), "too many sessions"));
    }

    /** Returns the user's active console sessions, newest first. */
    private List<Token> sessions(String userId, Instant now) {
        return state.read(handle -> handle.createQuery("""
                        SELECT * FROM tokens WHERE user_id = :user AND kind = 'console'
                          AND deleted_at IS NULL AND expires_at > :now ORDER BY id DESC LIMIT :most""")
                .bind("user", userId)
                .bind("now", now.atOffset(ZoneOffset.UTC))
                .bind("most", 2 * MAX_SESSIONS)
                .map((row, context) -> Token.of(row))
                .list());
    }

    static NewEvent encode(String id, TokenEvent event) {
        return TokenEvent.CODEC.encode(Token.key(id), Owner.NONE, event);
    }
}
