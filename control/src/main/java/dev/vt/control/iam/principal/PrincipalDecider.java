package dev.vt.control.iam.principal;

import dev.vt.control.framework.http.Refusals;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Decides service principal commands: a caller cannot grant more access than they have. Pure. */
final class PrincipalDecider {
    static final Duration MAX_OVERLAP = Duration.ofHours(24);

    /**
     * The inputs to a decision besides the principal's state.
     *
     * @param now the proposer's clock
     * @param grantable the caller's scopes in the org, plus the cluster scopes if the caller is an operator
     * @param resourceVisible whether the requested resource is in the org and within the resource of the caller's token
     */
    record Facts(Instant now, Set<String> grantable, boolean resourceVisible) {
        Facts {
            grantable = Set.copyOf(grantable);
        }
    }

    private PrincipalDecider() {}

    static Decision<PrincipalEvent> decide(PrincipalState state, PrincipalCommand command, Facts facts) {
        return switch (state) {
            case PrincipalState.Absent() -> create(command, facts);
            case PrincipalState.Live live -> live(live, command, facts);
            case PrincipalState.Gone() ->
                command instanceof PrincipalCommand.Delete
                        ? Decision.unchanged()
                        : Decision.refuse(Refusals.deletedProblem());
        };
    }

    private static Decision<PrincipalEvent> create(PrincipalCommand command, Facts facts) {
        if (!(command instanceof PrincipalCommand.Create create)) {
            return Decision.refuse(Refusals.notFound().problem());
        }
        Problem refusal = refusal(create.scopes(), facts);
        return refusal != null
                ? Decision.refuse(refusal)
                : Decision.accept(new PrincipalEvent.Created(
                        create.name(), create.clientId(), List.copyOf(create.scopes()), create.resource()));
    }

    private static Decision<PrincipalEvent> live(PrincipalState.Live live, PrincipalCommand command, Facts facts) {
        return switch (command) {
            case PrincipalCommand.Create create ->
                Decision.refuse(ErrorCode.INVALID_STATE, "the service principal already exists");
            case PrincipalCommand.SetScopes(var scopes, var resource) -> {
                if (scopes.equals(live.scopes()) && Objects.equals(resource, live.resource())) {
                    yield Decision.unchanged();
                }
                Problem refusal = refusal(scopes, facts);
                yield refusal != null
                        ? Decision.refuse(refusal)
                        : Decision.accept(new PrincipalEvent.ScopesUpdated(List.copyOf(scopes), resource));
            }
            case PrincipalCommand.Rotate(var rotationId, var credentialId, var overlap) -> {
                // Rotating reveals the new secret, so the caller must already have all of the principal's scopes.
                Problem refusal = refusal(live.scopes(), facts);
                yield refusal != null
                        ? Decision.refuse(refusal)
                        : Decision.accept(new PrincipalEvent.SecretRotated(
                                rotationId,
                                credentialId,
                                overlap.isZero()
                                        ? null
                                        : facts.now().plus(overlap).toString()));
            }
            case PrincipalCommand.Delete() -> Decision.accept(new PrincipalEvent.Deleted());
        };
    }

    private static @Nullable Problem refusal(Set<String> scopes, Facts facts) {
        return excess(scopes, facts.grantable())
                .orElse(facts.resourceVisible() ? null : Refusals.notFound().problem());
    }

    static Optional<Problem> excess(Set<String> scopes, Set<String> grantable) {
        Set<String> missing = new TreeSet<>(scopes);
        missing.removeAll(grantable);
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(Problem.of(
                                ErrorCode.INSUFFICIENT_SCOPE,
                                "you cannot grant scopes that you do not have: " + missing)
                        .withDetails(Map.of("scopes", List.copyOf(missing))));
    }
}
