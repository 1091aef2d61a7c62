package dev.vt.control.cluster.config.section;

import dev.vt.control.cluster.config.section.Key.Unit;
import java.time.Duration;

/**
 * Managed PostgreSQL databases.
 *
 * @param image the image of a new database, unless its creator names one
 * @param baseBackupEvery the interval between base backups; a restore replays the WAL since the last one
 * @param restoreWindow how far back a database can be restored
 */
public record PostgresSection(
        @Key(words = "docker.io/library/postgres:17", form = "[!-~]{1,512}")
        String image,

        @Key(value = 24, min = 6, max = 168, unit = Unit.HOURS)
        Duration baseBackupEvery,

        @Key(value = 7, min = 1, max = 35, unit = Unit.DAYS) Duration restoreWindow) {}
