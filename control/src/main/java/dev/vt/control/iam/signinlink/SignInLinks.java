package dev.vt.control.iam.signinlink;

import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.Credentials;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Stores sign-in links as {@code credential} side records, under the hash of their code. Thread-safe. */
public final class SignInLinks {
    static final Duration LIFE = Duration.ofMinutes(10);

    /** A stored link, with the user and the token that created it. */
    record Link(String kind, String userId, String tokenId, Instant expiresAt) {}

    /** A new link's code, which is shown once. */
    record Issued(String code, Instant expiresAt) {
        @Override
        public String toString() {
            return "Issued[" + expiresAt + "]";
        }
    }

    private static final String KIND = "sign_in_link";
    /** The record of a link is never updated. */
    private static final int FIRST_VERSION = 1;

    private final StateReader state;
    private final Clock clock;
    private final SecureRandom random;

    public SignInLinks(StateReader state, Clock clock, SecureRandom random) {
        this.state = state;
        this.clock = clock;
        this.random = random;
    }

    /** Generates a code, which is valid once {@link #store} has committed. */
    Issued generate() {
        return new Issued(
                TokenSecrets.next(TokenSecrets.SIGN_IN_LINK, random),
                clock.instant().plus(LIFE));
    }

    void store(Draft draft, Issued issued, Caller creator) {
        Link link = new Link(KIND, creator.actor().id(), creator.tokenId(), issued.expiresAt());
        draft.side(new SideOperation.Put(
                Credentials.KIND,
                TokenSecrets.hash(issued.code()),
                Json.bytes(RecordJson.write(link)),
                issued.expiresAt()));
    }

    /** Returns the link, or empty if the code is unknown, used, expired, or another kind of secret. */
    Optional<Link> find(String code) {
        if (!code.startsWith(TokenSecrets.SIGN_IN_LINK) || !TokenSecrets.isWellFormed(code)) {
            return Optional.empty();
        }
        return state.side(Credentials.KIND, TokenSecrets.hash(code))
                .map(record -> RecordJson.read(Json.parse(record.content()), Link.class))
                .filter(link -> clock.instant().isBefore(link.expiresAt()));
    }

    /** Deletes the link. The draft is refused if another request redeems it first. */
    static void consume(Draft draft, String code) {
        String key = TokenSecrets.hash(code);
        draft.require(new Precondition.Side(Credentials.KIND, key, FIRST_VERSION), invalid())
                .side(new SideOperation.Delete(Credentials.KIND, key));
    }

    static Problem invalid() {
        return Problem.of(ErrorCode.TOKEN_INVALID, "the sign-in link is not valid; it may have expired or been used")
                .withHint("get a new one: vt dashboard");
    }
}
