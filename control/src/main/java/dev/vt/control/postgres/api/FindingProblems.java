package dev.vt.control.postgres.api;

import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.postgres.database.DatabaseFindings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Turns the findings about a database into problems. Pure. */
final class FindingProblems {
    private FindingProblems() {}

    static List<ActiveProblem> of(Subject subject, String name, DatabaseFindings findings, Instant now) {
        List<ActiveProblem> found = new ArrayList<>();
        recent(findings.rejectedSetting(), now)
                .ifPresent(detail -> found.add(ActiveProblem.warning(
                        "database_setting_reverted",
                        subject,
                        "database " + name + " would not start with a setting",
                        detail,
                        "vt postgres describe " + name)));
        recent(findings.rejectedImage(), now)
                .ifPresent(detail -> found.add(ActiveProblem.warning(
                        "database_upgrade_reverted",
                        subject,
                        "database " + name + " cannot run in the new image",
                        detail,
                        "vt postgres upgrade " + name + " --image IMAGE --as NAME")));
        if (!findings.staleCollations().isEmpty()) {
            String refresh = findings.staleCollations().stream()
                    .map(collation -> collation.equals(DatabaseFindings.DEFAULT_COLLATION)
                            ? "ALTER DATABASE app REFRESH COLLATION VERSION"
                            : "ALTER COLLATION " + collation + " REFRESH VERSION")
                    .collect(Collectors.joining("; "));
            found.add(ActiveProblem.error(
                    "database_collation_changed",
                    subject,
                    "indexes of database " + name + " may return wrong results",
                    "its image has another version of the collations " + String.join(", ", findings.staleCollations()),
                    "vt postgres connect " + name + " --superuser -- -v ON_ERROR_STOP=1 -c 'REINDEX DATABASE app' -c '"
                            + refresh + "'"));
        }
        return found;
    }

    private static Optional<String> recent(DatabaseFindings.@Nullable Rejection rejection, Instant now) {
        return Optional.ofNullable(rejection)
                .filter(found -> now.isBefore(found.at().plus(ActiveProblem.FAILURE_SHOWN_FOR)))
                .map(DatabaseFindings.Rejection::detail);
    }
}
