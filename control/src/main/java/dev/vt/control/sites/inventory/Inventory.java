package dev.vt.control.sites.inventory;

import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.remote.Failure;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What the checks of one environment have found.
 *
 * @param attemptedAt when the latest check started
 * @param envVersion the environment's resource version at that time
 * @param error why the latest check failed
 * @param checkedAt when the latest successful check started
 * @param installed the result of that check
 */
record Inventory(
        Instant attemptedAt,
        int envVersion,
        @Nullable Failure error,
        @Nullable Instant checkedAt,
        @Nullable Installed installed) {
    private static final Duration INTERVAL = Duration.ofHours(6);
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(15);

    /** Whether the environment has changed, or a user has asked for a check, since the latest one started. */
    boolean isOutdated(SiteEnv env, Instant requestedAt) {
        return envVersion != env.row().resourceVersion() || attemptedAt.isBefore(requestedAt);
    }

    boolean isDue(SiteEnv env, Instant requestedAt, Instant now) {
        return isOutdated(env, requestedAt)
                || !now.isBefore(attemptedAt.plus(error == null ? INTERVAL : RETRY_INTERVAL));
    }
}
