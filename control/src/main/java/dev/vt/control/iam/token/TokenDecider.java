package dev.vt.control.iam.token;

import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.TokenBinding;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Ids;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides token commands: a new token gets no more access than the token that creates it, and a limited lifetime. Pure.
 */
final class TokenDecider {
    static final Duration MAX_LIFE = Duration.ofDays(90);

    /**
     * The inputs to a decision besides the token's state.
     *
     * @param now the proposer's clock
     * @param ownScopes the scopes that both the caller's token and their roles have
     * @param ownReach the resource that the caller's token is bound to, or null
     * @param visibleOrgs the orgs that the caller belongs to
     * @param resourceOwner the owner of the requested resource, if it exists
     */
    record Facts(
            Instant now,
            Set<String> ownScopes,
            @Nullable TokenBinding ownReach,
            Set<String> visibleOrgs,
            Optional<Owner> resourceOwner) {
        Facts {
            ownScopes = Set.copyOf(ownScopes);
            visibleOrgs = Set.copyOf(visibleOrgs);
        }
    }

    private TokenDecider() {}

    static Decision<TokenEvent> decide(TokenState state, TokenCommand command, Facts facts) {
        return switch (command) {
            case TokenCommand.Create create -> create(create, facts);
            case TokenCommand.Revoke() ->
                switch (state) {
                    case TokenState.Absent() -> Decision.refuse(ErrorCode.NOT_FOUND, "there is no such token");
                    case TokenState.Live() -> Decision.accept(new TokenEvent.Revoked("user"));
                    case TokenState.Revoked() -> Decision.unchanged();
                };
        };
    }

    private static Decision<TokenEvent> create(TokenCommand.Create create, Facts facts) {
        Set<String> missing = new TreeSet<>(create.scopes());
        missing.removeAll(facts.ownScopes());
        if (!missing.isEmpty()) {
            return Decision.refuse(Problem.of(
                            ErrorCode.INSUFFICIENT_SCOPE,
                            "a new token cannot have scopes that your role or your current token lacks: "
                                    + String.join(", ", missing))
                    .withHint("vt auth status")
                    .withDetails(Map.of("scopes", List.copyOf(missing))));
        }
        if (!create.expiresAt().isAfter(facts.now())
                || create.expiresAt().isAfter(facts.now().plus(MAX_LIFE))) {
            return Decision.refuse(ErrorCode.INVALID_ARGUMENT, "expires_at must be in the next 90 days");
        }
        String resource = create.resource();
        TokenBinding own = facts.ownReach();
        if (resource == null && own != null) {
            return Decision.refuse(ErrorCode.INSUFFICIENT_SCOPE, "the token is bound to " + own.resource());
        }
        if (resource != null && !visible(resource, facts)) {
            return Decision.refuse(Refusals.notFound().problem());
        }
        return Decision.accept(new TokenEvent.Created(
                "personal", create.name(), List.copyOf(create.scopes()), resource, create.expiresAt()));
    }

    /** Returns whether the resource is an org, project, app or environment that the caller's token can access. */
    private static boolean visible(String resource, Facts facts) {
        Optional<Owner> owner = facts.resourceOwner();
        boolean bindable = Stream.of("org", "prj", "app", "env").anyMatch(prefix -> Ids.isValid(prefix, resource));
        if (!bindable || owner.isEmpty() || owner.get().orgId() == null) {
            return false;
        }
        TokenBinding own = facts.ownReach();
        return facts.visibleOrgs().contains(owner.get().orgId())
                && (own == null || own.place(owner.get()) == TokenBinding.Place.INSIDE);
    }
}
