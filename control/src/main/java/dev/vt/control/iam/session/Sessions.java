package dev.vt.control.iam.session;

import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.CredentialRetention;
import dev.vt.control.iam.auth.Credentials;
import dev.vt.control.iam.auth.Gatekeeper;
import dev.vt.control.iam.auth.Scopes;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.control.iam.token.Tokens;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.Json;
import dev.vt.kernel.ProblemException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Manages console sessions: their cookies, their records and their idle timeout. Thread-safe. */
public final class Sessions implements Gatekeeper.SessionUse {
    private static final Logger log = LoggerFactory.getLogger(Sessions.class);
    private static final Duration IDLE = Duration.ofHours(12);
    private static final Duration LIFE = Duration.ofDays(7);
    /** The granularity of the idle timeout. Each extension is an append to the log. */
    private static final Duration STEP = Duration.ofMinutes(10);

    /** The cookie of a session, and its expiry. */
    public record Opened(String cookie, Instant expiresAt) {
        public String csrfToken() {
            return TokenSecrets.csrf(cookie);
        }

        public String setCookie() {
            return Gatekeeper.COOKIE + "=" + cookie + "; Path=/; Secure; HttpOnly; SameSite=Strict; Max-Age="
                    + LIFE.toSeconds();
        }

        @Override
        public String toString() {
            return "Opened[" + expiresAt + "]";
        }
    }

    /** The {@code Set-Cookie} value that deletes the session cookie. */
    public static final String CLEAR_COOKIE =
            Gatekeeper.COOKIE + "=; Path=/; Secure; HttpOnly; SameSite=Strict; Max-Age=0";

    private final StateReader state;
    private final AuthWrites writes;
    private final Clock clock;
    private final SecureRandom random;
    private final CredentialRetention retention;

    public Sessions(
            StateReader state, AuthWrites writes, Clock clock, SecureRandom random, CredentialRetention retention) {
        this.state = state;
        this.writes = writes;
        this.clock = clock;
        this.random = random;
        this.retention = retention;
    }

    /** Opens a session for the draft's actor. */
    Opened open(Draft draft) {
        return open(draft, draft.now(), Instant.MAX);
    }

    /** Opens a session that expires at {@code notAfter} at the latest. */
    public Opened open(Draft draft, Instant authenticatedAt, Instant notAfter) {
        Instant end = Collections.min(List.of(draft.now().plus(LIFE), notAfter));
        String tokenId = Tokens.createSignIn(draft, "console", "console", Scopes.all(), end);
        return store(draft, tokenId, authenticatedAt, end);
    }

    /** Replaces the session's cookie and records that the user has just authenticated. */
    Opened renew(Draft draft, Caller caller, Caller.SignIn session) {
        return replaceCookie(draft, caller, session, draft.now());
    }

    /** Replaces the session's cookie without changing its authentication time. */
    Opened replaceCookie(Draft draft, Caller caller, Caller.SignIn session) {
        return replaceCookie(draft, caller, session, session.authenticatedAt());
    }

    /** Replaces the session's cookie and sets its authentication time. */
    public Opened replaceCookie(Draft draft, Caller caller, Caller.SignIn session, Instant authenticatedAt) {
        draft.require(new Precondition.Side(Credentials.KIND, session.key(), version(session)))
                .side(new SideOperation.Delete(Credentials.KIND, session.key()));
        return store(draft, caller.tokenId(), authenticatedAt, caller.expiresAt());
    }

    private Opened store(Draft draft, String tokenId, Instant authenticatedAt, Instant end) {
        String cookie = TokenSecrets.next(TokenSecrets.SESSION, random);
        draft.side(Credentials.store(
                cookie,
                Credentials.session(tokenId, authenticatedAt, draft.now().plus(IDLE)),
                retention.until(end)));
        return new Opened(cookie, end);
    }

    static void forget(Draft draft, Caller.SignIn session) {
        draft.side(new SideOperation.Delete(Credentials.KIND, session.key()));
    }

    private int version(Caller.SignIn session) {
        return state.side(Credentials.KIND, session.key())
                .map(SideRecord::version)
                .orElse(0);
    }

    /** Extends the idle timeout, at most once in ten minutes. A failure does not fail the request. */
    @Override
    public void used(Caller caller, Caller.SignIn session) {
        Instant now = clock.instant();
        if (session.idleUntil().isAfter(now.plus(IDLE).minus(STEP)) || !writes.leads()) {
            return;
        }
        try {
            writes.run(caller.actor(), draft -> {
                Optional<SideRecord> record = state.side(Credentials.KIND, session.key());
                record.ifPresent(found -> draft.require(
                                new Precondition.Side(Credentials.KIND, session.key(), found.version()))
                        .side(new SideOperation.Put(
                                Credentials.KIND,
                                session.key(),
                                Json.bytes(Credentials.session(
                                        caller.tokenId(),
                                        session.authenticatedAt(),
                                        draft.now().plus(IDLE))),
                                found.expiresAt())));
            });
        } catch (ProblemException e) {
            log.warn(
                    "cannot extend a session token={} code={}",
                    caller.tokenId(),
                    e.problem().code());
        }
    }
}
