package dev.vt.control.storage.orphan;

import dev.vt.control.cluster.membership.ClusterCondition;
import dev.vt.control.fleet.recovery.Recoveries;
import dev.vt.control.fleet.recovery.RecoveryEvent;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.iam.audit.Audit;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoints and the cluster conditions of a recovery. */
final class RecoveryHandlers {
    record RecoveryStatus(
            @Doc("Whether allocations are paused until the nodes have reported.")
            boolean inProgress,

            @Doc("When the control plane was last restored; absent if it never was.") @Nullable
            Instant restoredAt,

            @Doc("The nodes that receive no plan yet.") List<RecoveryNode> nodes,
            @Doc("The number of orphans.") int orphans) {}

    record RecoveryNode(
            String nodeId,
            String name,

            @Doc(
                    "`agent_too_old`: the agent cannot report; upgrade it or skip the node. `ahead`: the node has seen these event ids after an earlier restore; restore again with `--seen-event`.")
            State state) {}

    enum State {
        WAITING,
        AGENT_TOO_OLD,
        AHEAD,
        REPORTED,
        SKIPPED
    }

    private static final String PATH = "/v1/cluster/recovery";
    private static final int MAX_NAMED = 10;

    private final Mutations mutations;
    private final Recoveries recoveries;
    private final Orphans orphans;
    private final NodeReports reports;

    RecoveryHandlers(Mutations mutations, Recoveries recoveries, Orphans orphans, NodeReports reports) {
        this.mutations = mutations;
        this.recoveries = recoveries;
        this.orphans = orphans;
        this.reports = reports;
    }

    List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get(
                                "cluster.recovery.get",
                                PATH,
                                Access.operator("cluster:read"),
                                call -> Reply.ok(RecordJson.write(status())))
                        .withSignature(new Signature(
                                "Get the nodes for which a restored cluster is waiting",
                                Signature.Kind.GET,
                                null,
                                RecoveryStatus.class)),
                Endpoint.post(
                                "cluster.recovery.skip",
                                PATH + "/nodes/{node_id}/skip",
                                Access.operator("cluster:admin"),
                                this::skip)
                        .withSignature(new Signature(
                                "Stop waiting for the report of a node",
                                Signature.Kind.DELETE,
                                null,
                                RecoveryStatus.class))
                        .audited());
    }

    private RecoveryStatus status() {
        return recoveries
                .latest()
                .map(recovery -> new RecoveryStatus(
                        !recovery.completed(),
                        recovery.row().createdAt(),
                        recoveries.withheld().stream()
                                .map(each -> new RecoveryNode(
                                        each.node().id(), each.node().name(), state(each, recovery)))
                                .toList(),
                        orphans.open().size()))
                .orElse(new RecoveryStatus(false, null, List.of(), 0));
    }

    private State state(Recoveries.Withheld withheld, Recoveries.Recovery recovery) {
        String nodeId = withheld.node().id();
        if (withheld.skipped()) {
            return State.SKIPPED;
        }
        if (reports.cursorIfAhead(nodeId, recovery).isPresent()) {
            return State.AHEAD;
        }
        if (reports.of(nodeId).isPresent()) {
            return State.REPORTED;
        }
        return reports.hasOldAgent(nodeId) ? State.AGENT_TOO_OLD : State.WAITING;
    }

    List<ClusterCondition> conditions() {
        RecoveryStatus status = status();
        List<ClusterCondition> conditions = new ArrayList<>();
        if (status.inProgress()) {
            conditions.add(new ClusterCondition("recovery_in_progress", whyInProgress(status), null));
        }
        if (status.orphans() > 0) {
            conditions.add(new ClusterCondition(
                    "orphans_found",
                    "the nodes have " + status.orphans()
                            + " resources that the restored log does not expect: vt cluster orphans list",
                    null));
        }
        return conditions;
    }

    private String whyInProgress(RecoveryStatus status) {
        Optional<Long> seen = recoveries
                .latest()
                .flatMap(recovery -> status.nodes().stream()
                        .filter(node -> node.state() == State.AHEAD)
                        .flatMap(node -> reports.cursorIfAhead(node.nodeId(), recovery).stream())
                        .max(Comparator.naturalOrder()));
        if (seen.isPresent()) {
            return "nodes have seen this log's event ids after an earlier restore, and would ignore its plans; stop this server, empty its"
                    + " data directory, and repeat vt server restore with --seen-event " + seen.get();
        }
        List<String> waiting = status.nodes().stream()
                .filter(node -> node.state() == State.WAITING || node.state() == State.AGENT_TOO_OLD)
                .map(RecoveryNode::name)
                .limit(MAX_NAMED)
                .toList();
        return waiting.isEmpty()
                ? "nothing is allocated until the reports of the nodes are recorded"
                : "nothing is allocated until these nodes report what they have: " + String.join(", ", waiting)
                        + "; to give up on a node: vt cluster recovery skip " + waiting.getFirst();
    }

    private Reply skip(Call call) {
        String nodeId = call.pathParameter("node_id");
        return mutations.run(
                call,
                draft -> {
                    Recoveries.Withheld withheld = recoveries.withheld().stream()
                            .filter(each -> each.node().id().equals(nodeId))
                            .findFirst()
                            .orElseThrow(() -> new ProblemException(
                                    Problem.of(ErrorCode.NOT_FOUND, "no recovery is waiting for this node")
                                            .withHint("vt cluster recovery status")));
                    draft.id("node", nodeId);
                    if (!withheld.skipped()) {
                        recoveries.latest().orElseThrow().append(draft, new RecoveryEvent.NodeSkipped(nodeId));
                        draft.change(
                                Change.update("node", nodeId, withheld.node().name(), "skipped"));
                        Audit.allowed(draft, call, "cluster.recovery.skip", nodeId);
                    }
                },
                id -> Optional.empty());
    }
}
