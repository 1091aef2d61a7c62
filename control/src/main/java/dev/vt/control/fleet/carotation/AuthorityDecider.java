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

/** Decides the next step of a CA rotation from the current step and the members that have not applied it. Pure. */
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
                : Decision.refuse(Problem.of(ErrorCode.INVALID_STATE, "a CA rotation is already in progress")
                        .withHint("vt cluster authority show"));
    }

    /**
     * Decides an operator's request to advance immediately.
     *
     * @param force advance even if some members have not applied the current step
     */
    static Decision<AuthorityStep> advance(AuthorityStep now, List<AwaitedMember> awaited, boolean force) {
        if (now == AuthorityStep.SETTLED) {
            return Decision.refuse(Problem.of(ErrorCode.INVALID_STATE, "no CA rotation is in progress")
                    .withHint("vt cluster authority rotate"));
        }
        if (!awaited.isEmpty() && !force) {
            return Decision.refuse(Problem.of(
                            ErrorCode.INVALID_STATE,
                            awaited.size()
                                    + " members have not applied the current CA rotation step and would be cut off")
                    .withDetails(Map.of(
                            "awaited", awaited.stream().map(AwaitedMember::id).toList()))
                    .withHint("list them with vt cluster authority show; with --force they must enroll again"));
        }
        return Decision.accept(next(now));
    }

    /** Returns the earliest time at which the rotation advances automatically, or null if none is in progress. */
    static @Nullable Instant nextAt(AuthorityStep now, @Nullable Instant since, Duration overlap) {
        return now == AuthorityStep.SETTLED || since == null ? null : since.plus(overlap);
    }
}
