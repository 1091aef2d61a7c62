package dev.vt.control.sites.deploy;

import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.sites.release.Rollout;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of an update job.
 *
 * @param reverted the updates that broke the site, and are not in the release
 * @param skipped the updates that could not be downloaded
 * @param rollout null if there was nothing to update
 */
public record UpdateResult(
        @OmitEmpty List<Update> updated,
        @OmitEmpty List<Omitted> reverted,
        @OmitEmpty List<Omitted> skipped,
        @Nullable Rollout rollout) {

    @Ref("SiteOmittedUpdate")
    public record Omitted(@Ref("SiteRunUpdate") Update update, String reason) {
        public Omitted {
            // PHP's name for an anonymous class contains this character, and an event cannot.
            reason = reason.replace('\0', ' ');
        }
    }
}
