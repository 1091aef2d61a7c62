package dev.vt.control.sites.uptime;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.sites.env.SiteEnv;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Whether a site serves its home page. */
public record SiteUptime(
        @Doc("The id of the site.") @Schema.Id String id,
        String name,
        @Schema.Id String siteEnvId,
        Status status,

        @Doc("The time of the first failed check, while the site is down.") @Nullable
        Instant downSince,

        @Doc("The cause of the latest failure, or why the status is unknown.") @Nullable
        String detail,

        @Nullable Instant checkedAt) {

    public enum Status {
        UP,
        DOWN,
        UNKNOWN,
        OFF
    }

    static SiteUptime of(SiteEnv env, @Nullable UptimeCheck check, Observation seen, Instant now) {
        if (check != null && !check.enabled()) {
            return new SiteUptime(env.siteId(), env.siteName(), env.id(), Status.OFF, null, null, null);
        }
        if (!seen.isRecent(now)) {
            boolean never = seen.equals(Observation.NONE);
            return new SiteUptime(
                    env.siteId(),
                    env.siteName(),
                    env.id(),
                    Status.UNKNOWN,
                    null,
                    never ? "not checked yet" : "not checked recently",
                    never ? null : seen.checkedAt());
        }
        Instant downSince = check == null || seen.failures() == 0 ? null : check.downSince();
        Status status = downSince != null ? Status.DOWN : seen.passed() ? Status.UP : Status.UNKNOWN;
        String detail =
                downSince == null && seen.failures() > 0 ? "the latest check failed: " + seen.detail() : seen.detail();
        return new SiteUptime(env.siteId(), env.siteName(), env.id(), status, downSince, detail, seen.checkedAt());
    }
}
