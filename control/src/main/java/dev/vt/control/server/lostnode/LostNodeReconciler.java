package dev.vt.control.server.lostnode;

import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeData;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.NodeWorkloads;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.fleet.recovery.Recoveries;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations.Outcome;
import dev.vt.control.server.lostnode.NodeRestore.Item;
import dev.vt.control.server.lostnode.NodeRestore.Step;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Deletes each node that was given up, and starts the restore of each thing that it had. Runs on its reconciler thread only. */
final class LostNodeReconciler implements Reconciler {
    private static final Duration BUSY_PERIOD = Duration.ofSeconds(2);
    private static final Duration IDLE_PERIOD = Duration.ofSeconds(10);
    /** A node that has just joined has not reported its pools yet. */
    private static final Duration RETRY_FOR = Duration.ofMinutes(1);

    private final ServerContext context;
    private final Nodes nodes;
    private final List<NodeWorkloads> workloads;
    private final Function<NodeData.Kind, NodeData> data;
    private volatile boolean busy;

    LostNodeReconciler(
            ServerContext context, Nodes nodes, List<NodeWorkloads> workloads, Function<NodeData.Kind, NodeData> data) {
        this.context = context;
        this.nodes = nodes;
        this.workloads = List.copyOf(workloads);
        this.data = data;
    }

    @Override
    public String name() {
        return "lost-nodes";
    }

    @Override
    public Duration period() {
        return busy ? BUSY_PERIOD : IDLE_PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("node.") || eventType.startsWith("recovery.");
    }

    @Override
    public ReconcileReport reconcile() {
        List<NodeRestore> all = NodeRestore.all(context.state());
        List<Outcome> outcomes = new ArrayList<>();
        all.stream()
                .flatMap(restore -> nodes.find(restore.nodeId()).stream())
                .filter(node -> !node.deleted())
                .forEach(node -> outcomes.addAll(delete(node)));
        // All deletions come first, because a database may have had its members on two of the nodes.
        if (outcomes.isEmpty()) {
            for (NodeRestore restore : all) {
                restore.items().stream()
                        .filter(item ->
                                item.step() == Step.PENDING && obstacle().isEmpty())
                        .forEach(item -> outcomes.add(start(restore, item)));
            }
        }
        busy = !outcomes.isEmpty();
        return ReconcileReport.of(all.size(), outcomes);
    }

    /** Returns what all restores wait for. Thread-safe. */
    Optional<String> obstacle() {
        if (new Recoveries(context.state()).inProgress()) {
            return Optional.of("waiting for the other nodes to report; see: vt cluster recovery status");
        }
        return nodes.all().stream()
                        .anyMatch(node ->
                                node.state() == NodeState.Admission.ACTIVE && node.health() == NodeState.Health.ONLINE)
                ? Optional.empty()
                : Optional.of("waiting for a node; to add one: vt nodes tokens create");
    }

    private List<Outcome> delete(Node node) {
        List<Outcome> losses = workloads.stream()
                .map(kind -> change(draft -> kind.loseSome(draft, node.id())))
                .toList();
        return losses.stream().allMatch(Outcome.Unchanged.class::isInstance)
                ? List.of(change(
                        draft -> Nodes.deleteLost(draft, nodes.find(node.id()).orElseThrow())))
                : losses;
    }

    private Outcome start(NodeRestore restore, Item item) {
        NodeData kind = data.apply(item.kind());
        Outcome outcome = change(draft -> save(
                draft,
                restore,
                kind.condition(item.id()).state() == NodeData.State.LOST
                        ? kind.restore(draft, item.id()).map(item::restoredFrom).orElse(item.at(Step.NO_BACKUP, null))
                        : item.at(Step.STARTED, null)));
        if (outcome instanceof Outcome.Refused(Problem problem)) {
            boolean again =
                    context.clock().instant().isBefore(restore.requestedAt().plus(RETRY_FOR));
            Item next = item.at(again ? Step.PENDING : Step.REFUSED, problem.detail());
            return next.equals(item) ? outcome : change(draft -> save(draft, restore, next));
        }
        return outcome;
    }

    private void save(Draft draft, NodeRestore restore, Item item) {
        NodeRestore.change(
                draft,
                context.state(),
                restore.nodeId(),
                current -> current.orElseThrow().with(item));
    }

    private Outcome change(Consumer<Draft> attempt) {
        return context.system().asSystem(name(), attempt);
    }
}
