package dev.vt.control.iam.token;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.auth.Credentials;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.Actor;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes tokens directly to the log. */
public final class StoredTokens {
    private StoredTokens() {}

    /** Returns the secret of a token that may list more scopes than its user has, like that of a user who was demoted after creating it. */
    public static String create(TestServer server, String userId, List<String> scopes, @Nullable String resource) {
        String secret = TokenSecrets.next(TokenSecrets.PERSONAL, new SecureRandom());
        Instant expiresAt = server.now().plus(Duration.ofDays(30)).truncatedTo(ChronoUnit.SECONDS);
        assertThat(server.control().system().run(new Actor("user", userId), draft -> {
                    String id = draft.newId("tok");
                    draft.append(Tokens.encode(
                                    id, new TokenEvent.Created("personal", "test", scopes, resource, expiresAt)))
                            .side(Credentials.store(secret, Credentials.token(id, userId, expiresAt), expiresAt));
                }))
                .isInstanceOf(SystemMutations.Outcome.Applied.class);
        return secret;
    }
}
