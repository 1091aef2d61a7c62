package dev.vt.control.sites.updaterun;

import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.sites.deploy.UpdateRequest;
import dev.vt.control.storage.backuppolicy.BackupPlanner;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** When the sites of an org are updated, and what is updated. The interval and the hour are those of a backup policy. */
record UpdateSchedule(
        @Doc("1 day, 7 days (on Sunday), or 0 for no scheduled updates.")
        int everySeconds,

        @Range(min = 0, max = 23) int hourUtc,
        boolean core,
        boolean plugins,
        boolean themes,
        @Size(max = UpdateRun.MAX_SITES) List<@Schema.Id("site") String> excludedSiteIds)
        implements RequestReader.Rules {
    private static final int DAY = 24 * 3600;

    /** The hour follows those of the default backups. */
    static final UpdateSchedule DEFAULT = new UpdateSchedule(0, 6, true, true, true, List.of());

    @Override
    public void check(Checks checks) {
        checks.that(
                        Set.of(0, DAY, 7 * DAY).contains(everySeconds),
                        "/every_seconds",
                        "must be 1 day or 7 days, or 0 for no scheduled updates")
                .that(core || plugins || themes, "/plugins", "must be true unless core or themes is");
    }

    Optional<Instant> nextAfter(Instant time) {
        return everySeconds == 0
                ? Optional.empty()
                : Optional.of(BackupPlanner.nextAtHour(everySeconds, hourUtc, time));
    }

    UpdateRequest selection() {
        return new UpdateRequest(false, core, null, List.of(), List.of(), plugins, themes);
    }

    UpdateSchedule excluding(List<String> siteIds) {
        return new UpdateSchedule(everySeconds, hourUtc, core, plugins, themes, siteIds);
    }
}
