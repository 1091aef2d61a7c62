package dev.vt.control.alerts.alert;

import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.overview.ActiveProblem.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The problems of an alert.
 *
 * @param omitted the number of further problems, which did not fit into an event
 */
public record AlertContent(
        @Size(min = 1, max = AlertContent.MAX_PROBLEMS) List<AlertProblem> problems,
        @OmitEmpty int omitted) {
    static final int MAX_PROBLEMS = 20;

    public AlertContent {
        problems = List.copyOf(problems);
    }

    /** Puts the most severe problem first; among equals, that of the cause. */
    static AlertContent of(String cause, List<AlertProblem> all) {
        List<AlertProblem> shown = all.stream()
                .sorted(Comparator.comparing(AlertProblem::severity)
                        .thenComparing(problem -> !problem.resource().equals(cause))
                        .thenComparing(AlertProblem::identity))
                .limit(MAX_PROBLEMS)
                .toList();
        return new AlertContent(shown, all.size() - shown.size());
    }

    public Severity severity() {
        return problems.getFirst().severity();
    }

    public String summary() {
        int more = problems.size() - 1 + omitted;
        return problems.getFirst().summary() + (more == 0 ? "" : " (and " + more + " more)");
    }

    /** Whether this has a problem that the other lacks, or is more severe. */
    boolean exceeds(AlertContent other) {
        List<String> added = new ArrayList<>(identities());
        other.identities().forEach(added::remove);
        return !added.isEmpty() || omitted > other.omitted || severity().compareTo(other.severity()) < 0;
    }

    /** Summarizes the problems that have ended or become less severe in a later state. */
    String summaryOfEnded(AlertContent later) {
        List<AlertProblem> ended = problems.stream()
                .filter(problem -> later.problems.stream()
                        .noneMatch(other ->
                                other.identity().equals(problem.identity()) && other.severity() == problem.severity()))
                .toList();
        // Otherwise the problem was omitted, or has the same identity as one that remains.
        return ended.isEmpty() ? "some problems of this alert" : new AlertContent(ended, 0).summary();
    }

    private List<String> identities() {
        return problems.stream().map(AlertProblem::identity).toList();
    }
}
