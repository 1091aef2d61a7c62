package dev.vt.cli.backup;

import dev.vt.cli.core.Session;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The backup policy and status of a volume, VM or site environment.
 *
 * @param orgId null for a VM
 */
record BackupStatus(
        String kind,
        String name,
        @Nullable String orgId,
        Policy policy,
        @Nullable LastBackup lastBackup,
        @Nullable String nextBackupAt,
        @Nullable Drill lastDrill,
        @Nullable Finding problem) {
    static final int DAY = 24 * 3600;

    record Policy(
            int everySeconds,
            @Nullable Integer hourUtc,
            @Nullable Integer keepLast,
            @Nullable Integer keepDays,
            int retrySeconds,
            int drillEveryDays,
            @Nullable String scope) {
        String schedule() {
            return everySeconds == 0
                    ? "off"
                    : "every " + duration(everySeconds)
                            + (hourUtc == null || everySeconds <= 3600 ? "" : " at " + hourUtc + ":00 UTC")
                            + (scope == null || scope.equals("full") ? "" : " (" + scope + ")");
        }

        String retention() {
            List<String> limits = new ArrayList<>();
            if (keepLast != null) {
                limits.add("last " + keepLast);
            }
            if (keepDays != null) {
                limits.add("for " + keepDays + "d");
            }
            return limits.isEmpty() ? "all" : String.join(", ", limits);
        }
    }

    record LastBackup(String id, String startedAt) {}

    record Drill(String id, String backupId, String status, String startedAt) {}

    record Finding(String code, String message, String fix) {}

    static Doc read(Session session, String subjectPath, String name) {
        return session.api().get(subjectPath + "/backup-policy", "reading the backup policy of " + name);
    }

    /** Formats a duration in the largest unit that divides it, as the flags accept it. */
    static String duration(int seconds) {
        if (seconds % DAY == 0) {
            return seconds / DAY + "d";
        }
        if (seconds % 3600 == 0) {
            return seconds / 3600 + "h";
        }
        return seconds % 60 == 0 ? seconds / 60 + "m" : seconds + "s";
    }

    String label() {
        return (kind.equals("vm") ? "VM" : kind) + " " + name;
    }

    String lastBackupText() {
        return lastBackup == null ? "never" : Text.time(lastBackup.startedAt());
    }

    String lastDrillText() {
        return lastDrill == null ? "never" : Text.time(lastDrill.startedAt()) + " " + lastDrill.status();
    }

    Receipt receipt(Session session, String sentence, Doc response, Receipt.Next next) {
        return new Receipt(
                sentence,
                orgId == null ? "" : session.target().label(),
                response,
                session.idempotencyKey(),
                List.of(next));
    }
}
