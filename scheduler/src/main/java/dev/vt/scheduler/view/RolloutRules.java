package dev.vt.scheduler.view;

/**
 * The rollout settings of a process.
 *
 * @param maxSurge instances allowed above the desired count while old ones are replaced
 * @param maxUnavailable ready instances that may be missing meanwhile
 * @param startupTimeoutSeconds from allocation to the first readiness
 * @param progressTimeoutSeconds the deploy fails after this long without progress
 * @param minReadySeconds how long an instance must be ready before it counts as ready
 */
public record RolloutRules(
        int maxSurge, int maxUnavailable, int startupTimeoutSeconds, int progressTimeoutSeconds, int minReadySeconds) {
    public static final RolloutRules DEFAULT = new RolloutRules(1, 0, 120, 600, 0);
}
