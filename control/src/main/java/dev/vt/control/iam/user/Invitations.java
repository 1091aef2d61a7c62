package dev.vt.control.iam.user;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.CredentialRetention;
import dev.vt.control.iam.auth.Credentials;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Issues and redeems invitations, with which a user sets a password. An invitation ({@code vt_inv_…}) is valid once,
 * for seven days, and replaces any earlier one. It is stored as a credential under its hash, and a second record points
 * to the user's current invitation. The user's authenticator is kept unless the operator reports it lost. Thread-safe.
 */
public final class Invitations {
    /**
     * A valid invitation.
     *
     * @param forgetsAuthenticator whether accepting it removes the user's authenticator
     */
    public record Invitation(String userId, boolean forgetsAuthenticator) {}

    static final Duration LIFE = Duration.ofDays(7);
    private static final String INVITATION = "invitation";

    private final StateReader state;
    private final Clock clock;
    private final SecureRandom random;
    private final CredentialRetention retention;

    public Invitations(StateReader state, Clock clock, SecureRandom random, CredentialRetention retention) {
        this.state = state;
        this.clock = clock;
        this.random = random;
        this.retention = retention;
    }

    /** Adds an invitation that also removes the user's authenticator, and returns its token. */
    public String issueForRecovery(Draft draft, User user) {
        UserCommand.Invite command = new UserCommand.Invite(draft.now().plus(LIFE));
        draft.expect(user.key(), user.row().resourceVersion());
        draft.decided(UserDecider.decide(user.state(), command, true), event -> Users.encode(user.id(), event));
        return issue(draft, new Invitation(user.id(), true), command.expiresAt());
    }

    /** Adds a new invitation to the draft, as its one-time secret, and returns its token. */
    String issue(Draft draft, Invitation invitation, Instant expiresAt) {
        String userId = invitation.userId();
        String token = TokenSecrets.next(TokenSecrets.INVITATION, random);
        Optional<SideRecord> old = state.side(Credentials.KIND, pointer(userId));
        draft.require(new Precondition.Side(
                Credentials.KIND,
                pointer(userId),
                old.filter(record -> !record.isExpiredAt(draft.now()))
                        .map(SideRecord::version)
                        .orElse(0)));
        old.ifPresent(record -> draft.side(new SideOperation.Delete(
                Credentials.KIND, Json.parse(record.content()).path("hash").asText())));
        draft.side(Credentials.store(
                        token,
                        Json.object()
                                .put("kind", INVITATION)
                                .put("user_id", userId)
                                .put("forgets_authenticator", invitation.forgetsAuthenticator())
                                .put("expires_at", expiresAt.toString()),
                        retention.until(expiresAt)))
                .side(new SideOperation.Put(
                        Credentials.KIND,
                        pointer(userId),
                        Json.bytes(Json.object().put("kind", "invited").put("hash", TokenSecrets.hash(token))),
                        expiresAt))
                .secret(token);
        return token;
    }

    /**
     * Returns the invitation, or empty if the token is unknown, used or expired. The three cases are deliberately
     * indistinguishable.
     */
    public Optional<Invitation> find(String token) {
        if (!TokenSecrets.isWellFormed(token)) {
            return Optional.empty();
        }
        return state.side(Credentials.KIND, TokenSecrets.hash(token))
                .map(record -> Json.parse(record.content()))
                .filter(content -> content.path("kind").asText().equals(INVITATION))
                .filter(content -> clock.instant()
                        .isBefore(Instant.parse(content.path("expires_at").asText())))
                .map((JsonNode content) -> new Invitation(
                        content.path("user_id").asText(),
                        content.path("forgets_authenticator").asBoolean()));
    }

    /** Consumes the invitation. The draft is refused if another request consumes it first. */
    public void consume(Draft draft, String token, String userId) {
        int version = state.side(Credentials.KIND, TokenSecrets.hash(token))
                .map(SideRecord::version)
                .orElse(-1);
        draft.require(
                        new Precondition.Side(Credentials.KIND, TokenSecrets.hash(token), Math.max(version, 1)),
                        invalid())
                .side(new SideOperation.Delete(Credentials.KIND, TokenSecrets.hash(token)))
                .side(new SideOperation.Delete(Credentials.KIND, pointer(userId)));
    }

    public static Problem invalid() {
        return Problem.of(ErrorCode.TOKEN_INVALID, "the invitation is not valid")
                .withHint("ask an operator for a new one");
    }

    private static String pointer(String userId) {
        return "invitation:" + userId;
    }
}
