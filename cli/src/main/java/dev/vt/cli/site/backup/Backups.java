package dev.vt.cli.site.backup;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Receipt;
import dev.vt.cli.output.Text;
import dev.vt.cli.site.SiteEnvRef;
import dev.vt.cli.site.job.JobWait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds site backups, also those of deleted environments. */
final class Backups {
    static final String LABEL = "BACKUP";
    static final String DESCRIPTION = "A backup ID, or SITE[/ENV] for the newest full backup of that environment";
    static final String SCOPES = "db, files or full";

    private Backups() {}

    static String path(Session session) {
        return session.target().orgPath() + "/site-backups";
    }

    /** Returns the name of an environment as backups record it. */
    static String label(String name) {
        return name.replaceFirst("/production$", "");
    }

    static Doc resolve(Session session, String name) {
        if (Target.isId(name) && name.startsWith("sbak_")) {
            return session.api().get(path(session) + "/" + name, "reading backup " + name);
        }
        String query = ApiClient.path(path(session), "target", label(name), "status", "completed", "scope", "full");
        List<Doc> found = name.isEmpty() ? List.of() : session.api().list(query, "finding the backups of " + name);
        return found.stream()
                .max(Comparator.comparing(backup -> backup.str("taken_at")))
                .orElseThrow(() -> new CliException(CliError.of(
                        "not_found",
                        4,
                        "not_found",
                        "'" + name + "' is neither a backup ID nor an environment with a full backup",
                        "vt sites backups list")));
    }

    static void checkOneOf(String flag, @Nullable String value, String... allowed) {
        if (value != null && !List.of(allowed).contains(value)) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    "'" + value + "' is not a valid " + flag,
                    "use one of: " + String.join(", ", allowed)));
        }
    }

    static void checkScope(@Nullable String scope) {
        checkOneOf("--scope", scope, "db", "files", "full");
    }

    /** Returns the receipt of a job that has replaced the content of an environment. */
    static Receipt replaced(Session session, Doc response, Doc job, SiteEnvRef env, String sentence) {
        Doc result = job.get("result");
        List<String> warnings = new ArrayList<>(result.list("warnings").stream()
                .map(warning -> Text.safe(warning.text().orElse("")))
                .toList());
        List<Doc> remaining = result.get("rewritten").list("remaining");
        if (!remaining.isEmpty()) {
            warnings.add("the old hostname remains, for example in e-mail addresses, in "
                    + Text.safe(remaining.stream()
                            .map(each ->
                                    each.str("table") + "." + each.str("column") + " (" + each.number("rows") + ")")
                            .collect(Collectors.joining(", "))));
        }
        String previous = result.get("safety_backup_id")
                .text()
                .map(id -> "; the previous content is in backup " + id)
                .orElse("");
        return JobWait.receipt(
                        session,
                        JobWait.withResource(response, job),
                        sentence + previous,
                        new Receipt.Next("describe", "vt sites describe " + env.label()))
                .withWarnings(warnings);
    }
}
