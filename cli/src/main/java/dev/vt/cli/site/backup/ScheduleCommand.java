package dev.vt.cli.site.backup;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Units;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.job.JobWait;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "schedule", description = "Show or change when an environment is backed up")
@SuppressWarnings("NullAway.Init")
final class ScheduleCommand extends VtCommand {
    @Parameters(paramLabel = SiteEnvRef.LABEL, description = SiteEnvRef.DESCRIPTION)
    private String name;

    @Option(
            names = "--frequency",
            paramLabel = "FREQUENCY",
            description = "One of off, hourly, daily and weekly (on Sunday)")
    private @Nullable String frequency;

    @Option(names = "--hour", paramLabel = "HOUR", description = "Hour of daily and weekly backups in UTC, 0 to 23")
    private @Nullable Integer hour;

    @Option(names = "--scope", paramLabel = "SCOPE", description = "What to back up: " + Backups.SCOPES)
    private @Nullable String scope;

    @Option(
            names = "--retention-days",
            converter = Units.Days.class,
            paramLabel = "DAYS",
            description = "How long later backups are retained; 0 for the org's setting")
    private @Nullable Integer retentionDays;

    @Override
    protected int run(Session session) {
        Backups.checkOneOf("--frequency", frequency, "off", "hourly", "daily", "weekly");
        Backups.checkScope(scope);
        SiteEnvRef env = SiteEnvRef.resolve(session, name);
        String path = env.path() + "/backup-schedule";
        Map<String, @Nullable Object> patch = patch();
        if (patch.isEmpty()) {
            show(session, env, session.api().get(path, "reading the backup schedule of " + env.label()));
            return 0;
        }
        Doc response = session.change("PATCH", path, patch, "changing the backup schedule of " + env.label());
        Doc schedule = response.get("resource");
        JobWait.receipt(
                        session,
                        response,
                        describe(env, schedule),
                        new Receipt.Next("list", "vt sites backups list " + env.label()))
                .withWarnings(schedule.flag("stored_on_server") ? List.of(BackupCommands.NO_STORE) : List.of())
                .print(session);
        return 0;
    }

    private Map<String, @Nullable Object> patch() {
        Map<String, @Nullable Object> patch = new LinkedHashMap<>();
        patch.put("frequency", frequency);
        patch.put("hour_utc", hour);
        patch.put("scope", scope);
        patch.values().removeIf(value -> value == null);
        if (retentionDays != null) {
            patch.put("retention_days", retentionDays == 0 ? null : retentionDays);
        }
        return patch;
    }

    private static void show(Session session, SiteEnvRef env, Doc schedule) {
        if (session.globals().isJson()) {
            session.print("vt.site_backup_schedule/v1", "item", schedule);
            return;
        }
        session.out().println(describe(env, schedule));
        if (schedule.flag("stored_on_server")) {
            session.note("warning: " + BackupCommands.NO_STORE);
        }
    }

    private static String describe(SiteEnvRef env, Doc schedule) {
        String retention = "backups are retained for " + schedule.number("effective_retention_days") + " days";
        if (schedule.str("frequency").equals("off")) {
            return env.label() + " has no scheduled backups; other " + retention;
        }
        return env.label() + " is backed up " + schedule.str("frequency") + " (" + schedule.str("scope") + "), next at "
                + Text.time(schedule.str("next_backup_at")) + "; " + retention;
    }
}
