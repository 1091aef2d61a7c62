package dev.vt.control.fleet.node;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reports the conditions that agents send with their heartbeats. The health of nodes is a check of the doctor. Thread-safe. */
record NodeOverview(Nodes nodes, Heartbeats heartbeats, NodeConditions conditions) {
    private static final int MAX_PER_NODE = 20;
    private static final int MAX_DETAIL = 512;
    /** The doctor and the pools report these, with a better fix. */
    private static final Pattern REPORTED_ELSEWHERE = Pattern.compile("disk_.*|pool_low_space");

    private static final Pattern CODE = Pattern.compile("[a-z0-9_]{1,64}");

    List<OverviewSource> sources() {
        return List.of(OverviewSource.problems("agents", Access.operator("cluster:read"), this::problems));
    }

    private List<ActiveProblem> problems() {
        List<ActiveProblem> problems = new ArrayList<>();
        for (Node node : nodes.all()) {
            boolean inService =
                    node.state() == NodeState.Admission.ACTIVE || node.state() == NodeState.Admission.DRAINING;
            if (!inService || NodeOutage.of(node).isPresent()) {
                continue;
            }
            Subject subject = Subject.inCluster(Subject.Kind.NODE, node.id(), node.name());
            String fix = "vt nodes describe " + node.name();
            if (conditions.flapping(node.id())) {
                problems.add(ActiveProblem.warning(
                        "node_flapping", subject, "node " + node.name() + " keeps losing contact", null, fix));
            }
            heartbeats.last(node.id()).stream()
                    .flatMap(last -> last.observed().path("conditions").properties().stream())
                    .filter(condition -> CODE.matcher(condition.getKey()).matches()
                            && !REPORTED_ELSEWHERE.matcher(condition.getKey()).matches())
                    .limit(MAX_PER_NODE)
                    .forEach(condition -> {
                        String detail = condition.getValue().asText();
                        problems.add(ActiveProblem.warning(
                                "node_condition",
                                subject,
                                "node " + node.name() + " reports " + condition.getKey(),
                                detail.substring(0, Math.min(detail.length(), MAX_DETAIL)),
                                fix));
                    });
        }
        return problems;
    }
}
