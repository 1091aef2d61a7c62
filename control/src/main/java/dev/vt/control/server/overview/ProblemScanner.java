package dev.vt.control.server.overview;

import dev.vt.control.alerts.alert.AlertProblem;
import dev.vt.control.alerts.alert.ProblemScan;
import dev.vt.control.apps.AppsDomain;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.ActiveProblem.Severity;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.previews.preview.Previews;
import dev.vt.eventlog.Owner;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the problems of all orgs and of the cluster, for alerts. Runs on the thread of the alert monitor. */
public final class ProblemScanner {
    private static final Logger log = LoggerFactory.getLogger(ProblemScanner.class);

    private final StateReader state;
    private final AppsDomain apps;
    private final List<OverviewSource> sources;
    private Set<String> failedBefore = Set.of();

    public ProblemScanner(StateReader state, AppsDomain apps, List<OverviewSource> sources) {
        this.state = state;
        this.apps = apps;
        this.sources = List.copyOf(sources);
    }

    public ProblemScan scan() {
        Targets targets = new Targets(state, apps);
        List<ProblemScan.Finding> findings = new ArrayList<>();
        Set<String> unreadable = new HashSet<>();
        // A broken branch is no incident; its CI job reports it.
        Set<String> previews = new Previews(state).envIds();
        for (OverviewSource source : sources) {
            if (source instanceof OverviewSource.Problems problems) {
                try {
                    findings.addAll(problems.read().apply(_ -> true).stream()
                            .filter(problem -> !(problem.subject().owner().envId() instanceof String env
                                    && previews.contains(env)))
                            .flatMap(problem ->
                                    targets
                                            .of(problem.subject())
                                            .map(target -> finding(source, problem, target))
                                            .stream())
                            .toList());
                } catch (RuntimeException e) {
                    if (!failedBefore.contains(source.name())) {
                        log.error("cannot read a source of alerts source={}", source.name(), e);
                    }
                    unreadable.add(source.name());
                    findings.add(unreadable(source));
                }
            }
        }
        failedBefore = unreadable;
        return new ProblemScan(findings, unreadable);
    }

    private static ProblemScan.Finding finding(OverviewSource source, ActiveProblem problem, Target target) {
        ProblemList.Item item = ProblemList.Item.of(problem, target);
        String orgId = problem.subject().owner().orgId();
        Subject cause = problem.causedBy();
        return new ProblemScan.Finding(
                source.access() instanceof Access.InOrg && orgId != null ? Owner.org(orgId) : Owner.NONE,
                new AlertProblem(
                        source.name(),
                        item.severity(),
                        item.code(),
                        resource(problem.subject(), problem.code()),
                        item.summary(),
                        item.detail(),
                        item.fix()),
                cause == null ? null : resource(cause, problem.code()));
    }

    /** Open alerts store the result, so its format cannot change. */
    private static String resource(Subject subject, String code) {
        String kind = JsonColumns.text(subject.kind());
        if (subject.kind() == Subject.Kind.CLUSTER) {
            // The problems of the cluster as a whole have nothing else in common.
            return kind + ":" + code;
        }
        // Some sources know a node only by its name.
        return kind + ":"
                + (subject.id() == null || subject.kind() == Subject.Kind.NODE ? subject.name() : subject.id());
    }

    private static ProblemScan.Finding unreadable(OverviewSource source) {
        String code = "problems_unreadable";
        return new ProblemScan.Finding(
                Owner.NONE,
                new AlertProblem(
                        "alerts",
                        Severity.ERROR,
                        code,
                        resource(Subject.CLUSTER, code),
                        "the leader cannot check " + source.name() + " for problems",
                        null,
                        "on the leader: journalctl -u vt-server"),
                null);
    }
}
