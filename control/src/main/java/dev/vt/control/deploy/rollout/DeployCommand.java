package dev.vt.control.deploy.rollout;

import org.jspecify.annotations.Nullable;

/** The commands that a deploy accepts. */
sealed interface DeployCommand {
    /**
     * Applies a plan.
     *
     * @param kind {@code deploy} or {@code rollback}
     * @param planHash the hash of the plan that the caller reviewed, or null
     * @param allowDestructive whether the plan may remove things
     * @param gate null if the plan has no release command
     */
    record Start(
            String kind,
            String releaseId,
            DeployPlan plan,
            @Nullable String planHash,
            boolean allowDestructive,
            @Nullable DeployGate gate)
            implements DeployCommand {}

    /** A status change by the deploy controller or by a newer deploy. */
    record ChangeStatus(
            DeployStatus status,
            @Nullable String reasonCode,
            @Nullable String detail,
            @Nullable String message) implements DeployCommand {}
}
