package dev.vt.control.fleet.carotation;

import dev.vt.control.crypto.ca.AuthorityStep;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Pure: how far a change is and who is awaited in, the next step or a refusal out (SC-7). */
final class AuthorityDecider {
    private AuthorityDecider() {}

    static AuthorityStep next(AuthorityStep now) {
        return switch (now) {
            case SETTLED -> AuthorityStep.TRUSTING;
            case TRUSTING -> AuthorityStep.ISSUING;
            case ISSUING -> AuthorityStep.SETTLED;
        };
    }

    static Decision<AuthorityStep> rotate(AuthorityStep now) {
        return now == AuthorityStep.SETTLED
                ? Decision.accept(next(now))
                : Decision.refuse(Problem.of(ErrorCode.INVALID_STATE, "the authority is being changed already")
                        .withHint("vt cluster authority show"));
    }

    /**
     * An operator wants the next step now.
     *
     * @param force whoever is awaited is left behind
     */
    static Decision<AuthorityStep> advance(AuthorityStep now, List<AwaitedMember> awaited, boolean force) {
        if (now == AuthorityStep.SETTLED) {
            return Decision.refuse(Problem.of(ErrorCode.INVALID_STATE, "the authority is not being changed")
                    .withHint("vt cluster authority rotate"));
        }
        if (!awaited.isEmpty() && !force) {
            return Decision.refuse(Problem.of(
                            ErrorCode.INVALID_STATE,
                            awaited.size() + " members do not go by the authorities yet, and would be cut off")
                    .withDetails(Map.of(
                            "awaited", awaited.stream().map(AwaitedMember::id).toList()))
                    .withHint("vt cluster authority show; with --force they must join again"));
        }
        return Decision.accept(next(now));
    }

    /** When the next step is taken by itself, if nobody is awaited then; null if there is none. */
    static @Nullable Instant nextAt(AuthorityStep now, @Nullable Instant since, Duration overlap) {
        return now == AuthorityStep.SETTLED || since == null ? null : since.plus(overlap);
    }
}
