package dev.vt.control.iam.token;

import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.control.iam.auth.Credentials;
import dev.vt.control.iam.auth.Scopes;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of a token. The token's user is the actor of the creation event. */
sealed interface TokenEvent {
    EventCodec<TokenEvent> CODEC = EventCodec.of(TokenEvent.class, "token");

    @EventType("token.created")
    record Created(
            @OneOf({"cli", "console", "personal"}) String kind,
            @Text(min = 1, max = 64) String name,
            @Size(max = 100) List<@Text(pattern = Scopes.PATTERN) String> scopes,
            @Text(max = 64) @Nullable String resource,
            @Text(pattern = Credentials.EXPIRY_PATTERN) Instant expiresAt)
            implements TokenEvent {
        public Created {
            scopes = scopes.stream().sorted().toList();
        }
    }

    @EventType("token.revoked")
    record Revoked(@Text(max = 200) String reason) implements TokenEvent {}
}
