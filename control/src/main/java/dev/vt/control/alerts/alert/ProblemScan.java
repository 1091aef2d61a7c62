package dev.vt.control.alerts.alert;

import dev.vt.eventlog.Owner;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The current problems of the cluster and of all orgs.
 *
 * @param unreadable the sources that failed, whose problems are unknown
 */
public record ProblemScan(List<Finding> findings, Set<String> unreadable) {
    public ProblemScan {
        findings = List.copyOf(findings);
        unreadable = Set.copyOf(unreadable);
    }

    /**
     * @param audience an org, or {@link Owner#NONE} for the operators
     * @param cause another resource whose failure explains the problem, in the form of {@link AlertProblem#resource}
     */
    public record Finding(
            Owner audience, AlertProblem problem, @Nullable String cause) {}
}
