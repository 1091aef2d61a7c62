package dev.vt.control.sites.backup;

import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.sites.env.EnvKind;
import dev.vt.control.storage.backuppolicy.PolicySettings;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** When an environment is backed up, and how long its backups are retained. */
record BackupSchedule(
        @Doc("Weekly backups run on Sunday.") Frequency frequency,

        @Doc("The hour of daily and weekly backups.") @Range(min = 0, max = 23)
        int hourUtc,

        BackupScope scope,

        @Doc("Applies to later backups. The default is the org's setting.") @Range(min = 1, max = 3650) @Nullable
        Integer retentionDays) {
    enum Frequency {
        OFF(Duration.ZERO),
        HOURLY(Duration.ofHours(1)),
        DAILY(Duration.ofDays(1)),
        WEEKLY(Duration.ofDays(7));

        final int seconds;

        Frequency(Duration every) {
            this.seconds = (int) every.toSeconds();
        }

        static Optional<Frequency> of(int seconds) {
            return Stream.of(values()).filter(each -> each.seconds == seconds).findFirst();
        }
    }

    /** The hours are spread, so that the sites of a host are not all backed up together. */
    static BackupSchedule defaultFor(String envId, EnvKind kind) {
        return new BackupSchedule(
                kind == EnvKind.PRODUCTION ? Frequency.DAILY : Frequency.OFF,
                Math.floorMod(envId.hashCode(), 6),
                BackupScope.FULL,
                null);
    }

    /** Returns this schedule as the settings of a backup policy, with the other settings added. */
    PolicySettings with(PolicySettings other) {
        return new PolicySettings(
                frequency.seconds,
                hourUtc,
                other.keepLast(),
                retentionDays,
                other.retrySeconds(),
                other.drillEveryDays(),
                JsonColumns.text(scope));
    }

    /**
     * Returns this schedule with the settings that are not null, and with their retention.
     *
     * @throws ProblemException if the interval is not a frequency
     */
    BackupSchedule changedBy(PolicySettings settings) {
        Optional<Frequency> wanted =
                Frequency.of(Objects.requireNonNullElse(settings.everySeconds(), frequency.seconds));
        new Checks()
                .that(
                        wanted.isPresent(),
                        "/every_seconds",
                        "must be 1 hour, 1 day or 7 days for a site, or 0 for no scheduled backups")
                .done();
        return new BackupSchedule(
                wanted.orElseThrow(),
                Objects.requireNonNullElse(settings.hourUtc(), hourUtc),
                settings.scope() == null
                        ? scope
                        : BackupScope.valueOf(settings.scope().toUpperCase(Locale.ROOT)),
                settings.keepDays());
    }
}
