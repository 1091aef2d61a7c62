package dev.vt.cli.backup;

import dev.vt.cli.core.Durations;
import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows or changes a backup policy. A subclass adds the flags of one kind of resource. */
@Command(name = "policy", description = "Show or change the schedule, retention, retry and drills of backups")
@SuppressWarnings("NullAway.Init")
public class PolicyCommand extends VtCommand {
    protected static final String DEFAULT = "default";

    private record Changed(BackupStatus resource) {}

    private final Subjects subjects;

    @Parameters(paramLabel = "NAME", description = "Name or ID; each flag also accepts the value default")
    private String name;

    @Option(names = "--every", paramLabel = "DURATION|off", description = "Interval between backups, such as 6h or 7d")
    private @Nullable String every;

    @Option(names = "--hour", paramLabel = "HOUR", description = "Hour in UTC at which a backup starts, 0 to 23")
    private @Nullable String hour;

    @Option(names = "--keep", paramLabel = "N", description = "Number of backups to retain")
    private @Nullable String keep;

    @Option(names = "--keep-for", paramLabel = "DAYS", description = "How long backups are retained, such as 30d")
    private @Nullable String keepFor;

    @Option(names = "--retry-after", paramLabel = "DURATION", description = "Delay before a failed backup is repeated")
    private @Nullable String retryAfter;

    @Option(
            names = "--drill-every",
            paramLabel = "DAYS",
            description = "Interval between restore drills, such as 7d, or off")
    private @Nullable String drillEvery;

    public PolicyCommand(Subjects subjects) {
        this.subjects = subjects;
    }

    /** Returns the fields to change. A null value selects the default. */
    protected Map<String, @Nullable Object> patch() {
        Map<String, @Nullable Object> patch = new LinkedHashMap<>();
        put(patch, "every_seconds", every, text -> text.equals("off") ? 0 : seconds("--every", text));
        put(patch, "hour_utc", hour, text -> number("--hour", text));
        put(patch, "keep_last", keep, text -> number("--keep", text));
        put(patch, "keep_days", keepFor, text -> days("--keep-for", text));
        put(patch, "retry_seconds", retryAfter, text -> seconds("--retry-after", text));
        put(patch, "drill_every_days", drillEvery, text -> text.equals("off") ? 0 : days("--drill-every", text));
        return patch;
    }

    private static void put(
            Map<String, @Nullable Object> patch, String field, @Nullable String text, Function<String, Long> parse) {
        if (text != null) {
            patch.put(field, text.equals(DEFAULT) ? null : parse.apply(text));
        }
    }

    private static long seconds(String flag, String text) {
        return Durations.parse(flag, text).toSeconds();
    }

    private static long days(String flag, String text) {
        long seconds = seconds(flag, text.matches("[0-9]+") ? text + "d" : text);
        if (seconds % BackupStatus.DAY != 0) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    flag + " must be a number of days, got '" + text + "'",
                    "use a duration such as 7d"));
        }
        return seconds / BackupStatus.DAY;
    }

    private static long number(String flag, String text) {
        if (!text.matches("[0-9]{1,9}")) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    flag + " must be a number, got '" + text + "'",
                    "use a number such as 14, or default"));
        }
        return Long.parseLong(text);
    }

    @Override
    protected final int run(Session session) {
        Map<String, @Nullable Object> patch = patch();
        String path = subjects.pathOf().apply(session, name);
        if (patch.isEmpty()) {
            show(session, BackupStatus.read(session, path, name));
            return 0;
        }
        Doc response = session.change("PATCH", path + "/backup-policy", patch, "changing the backup policy of " + name);
        BackupStatus status = response.as(Changed.class).resource();
        status.receipt(
                        session,
                        "backups of " + status.label() + ": " + status.policy().schedule() + "; retain "
                                + status.policy().retention(),
                        response,
                        new Receipt.Next("show", subjects.commandLine("policy", status.name())))
                .withWarnings(
                        status.problem() == null
                                ? List.of()
                                : List.of(status.problem().message()))
                .print(session);
        return 0;
    }

    private static void show(Session session, Doc item) {
        if (session.globals().isJson()) {
            session.print("vt.backup_status/v1", "item", item);
            return;
        }
        BackupStatus status = item.as(BackupStatus.class);
        BackupStatus.Policy policy = status.policy();
        line(session, "schedule", policy.schedule());
        line(session, "retain", policy.retention());
        line(session, "retry after", BackupStatus.duration(policy.retrySeconds()));
        line(session, "drills", policy.drillEveryDays() == 0 ? "off" : "every " + policy.drillEveryDays() + "d");
        line(
                session,
                "last backup",
                status.lastBackupText()
                        + (status.lastBackup() == null
                                ? ""
                                : " " + status.lastBackup().id()));
        if (status.nextBackupAt() != null) {
            line(session, "next backup", Text.time(status.nextBackupAt()));
        }
        line(session, "last drill", status.lastDrillText());
        if (status.problem() != null) {
            line(session, "problem", status.problem().message());
            line(session, "fix", session.hint(status.problem().fix()));
        }
    }

    private static void line(Session session, String label, String value) {
        session.out().printf("%-13s%s%n", label, Text.safe(value));
    }
}
