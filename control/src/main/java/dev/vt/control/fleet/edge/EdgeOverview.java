package dev.vt.control.fleet.edge;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.Subject;
import java.util.List;
import java.util.Optional;

/** Reports the edges that should serve routes and cannot follow their changes. Thread-safe. */
record EdgeOverview(Edges edges, EdgePresence presence) {
    List<OverviewSource> sources() {
        return List.of(OverviewSource.problems(
                "edges",
                Access.operator("cluster:read"),
                () -> edges.all().stream()
                        .filter(Edge::serves)
                        .flatMap(edge -> problem(edge).stream())
                        .toList()));
    }

    private Optional<ActiveProblem> problem(Edge edge) {
        Subject subject = Subject.inCluster(Subject.Kind.EDGE, edge.id(), edge.name());
        String fix = "vt edges describe " + edge.name();
        if (!presence.isConnected(edge.id())) {
            return Optional.of(ActiveProblem.error(
                    "edge_disconnected",
                    subject,
                    "edge " + edge.name() + " is disconnected",
                    "it receives no route changes until it reconnects",
                    fix));
        }
        return Optional.ofNullable(edge.rejectedReason())
                .map(reason -> ActiveProblem.error(
                        "edge_table_rejected",
                        subject,
                        "edge " + edge.name() + " rejected its routing table",
                        reason,
                        fix));
    }
}
