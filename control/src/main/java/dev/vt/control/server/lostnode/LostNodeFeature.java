package dev.vt.control.server.lostnode;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.fleet.FleetDomain;
import dev.vt.control.fleet.edge.Edge;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeData;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.NodeWorkloads;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.fleet.recovery.Recoveries;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.server.lostnode.NodeRestore.Item;
import dev.vt.control.server.lostnode.NodeRestore.Step;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Serves the restore of a lost node. */
public final class LostNodeFeature implements Feature {
    private static final String PATH = "/v1/nodes/{node_id}/restore";
    private static final int FEATURE_LEVEL = 6;

    enum Status {
        WAITING,
        RESTORING,
        RESTORED,
        NO_BACKUP,
        FAILED
    }

    record RestoredItem(
            NodeData.Kind kind,
            String id,
            String name,
            Status status,

            @Doc("The time of the backup. Later changes are lost. Absent if a failover has brought it back.") @Nullable
            Instant dataTime,

            @Nullable String detail) {}

    record NodeRestoreStatus(
            String nodeId,
            String name,

            @Doc("Whether the node is deleted, which frees its name.")
            boolean deleted,

            List<RestoredItem> items) {}

    record LostNode(
            String id,
            String name,
            String region,
            Map<String, String> labels,
            @Nullable Instant deletedAt) {}

    record LostNodes(
            @Doc("The hundred that were deleted last, newest first.")
            List<LostNode> nodes) {}

    private final ClusterDomain cluster;
    private final FleetDomain fleet;
    private final Predicate<String> connected;
    private final List<NodeData> data;
    private final LostNodeReconciler reconciler;

    /** @param connected tests whether a node has a stream to this server */
    public LostNodeFeature(
            ClusterDomain cluster,
            FleetDomain fleet,
            Predicate<String> connected,
            List<NodeWorkloads> workloads,
            List<NodeData> data) {
        this.cluster = cluster;
        this.fleet = fleet;
        this.connected = connected;
        this.data = List.copyOf(data);
        this.reconciler = new LostNodeReconciler(cluster.context, fleet.nodes, workloads, this::dataOf);
    }

    private NodeData dataOf(NodeData.Kind kind) {
        return data.stream().filter(each -> each.kind() == kind).findFirst().orElseThrow();
    }

    @Override
    public String name() {
        return "lost_node";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(reconciler);
    }

    @Override
    public List<Endpoint> endpoints() {
        Access read = Access.operator("cluster:read");
        return List.of(
                Endpoint.get(
                                "deleted_nodes.get",
                                "/v1/cluster/deleted-nodes",
                                read,
                                _ -> Reply.ok(RecordJson.write(deleted())))
                        .withSignature(new Signature(
                                "Get the nodes that were deleted last", Signature.Kind.GET, null, LostNodes.class)),
                Endpoint.get(
                                "node_restores.get",
                                PATH,
                                read,
                                call -> Reply.ok(
                                        status(call.pathParameter("node_id")).orElseThrow(Refusals::notFound)))
                        .withSignature(new Signature(
                                "Get the progress of the restore of a lost node",
                                Signature.Kind.GET,
                                null,
                                NodeRestoreStatus.class)),
                Endpoint.post("node_restores.create", PATH, Access.operator("nodes:admin"), this::request)
                        .withSignature(new Signature(
                                "Delete a lost node and its edge, and restore its databases, volumes and VMs on other nodes",
                                Signature.Kind.UPDATE,
                                null,
                                NodeRestoreStatus.class))
                        .audited()
                        .withStepUp());
    }

    private LostNodes deleted() {
        return new LostNodes(fleet.nodes.recentlyDeleted().stream()
                .map(node -> new LostNode(
                        node.id(),
                        node.name(),
                        node.region(),
                        node.labels(),
                        node.row().deletedAt()))
                .toList());
    }

    private Reply request(Call call) {
        return cluster.context
                .mutations()
                .run(
                        call,
                        draft -> {
                            Node node = fleet.nodes
                                    .find(call.pathParameter("node_id"))
                                    .orElseThrow(Refusals::notFound);
                            if (cluster.store.featureLevel() < FEATURE_LEVEL) {
                                throw new ProblemException(
                                        Problem.of(ErrorCode.NOT_SUPPORTED, "not all servers can restore a node yet")
                                                .withHint("finish upgrading the servers"));
                            }
                            if (!node.deleted()) {
                                requireOff(node);
                                Nodes.revokeLost(draft, node);
                                fleet.edges.all().stream()
                                        .filter(edge -> sharesMachine(edge, node))
                                        .forEach(edge -> fleet.edges.deleteLost(draft, edge));
                            }
                            NodeRestore.change(
                                    draft,
                                    cluster.store,
                                    node.id(),
                                    earlier -> new NodeRestore(node.id(), draft.now(), items(node, earlier)));
                            Audit.allowed(draft, call, call.endpoint().operation(), node.id());
                            draft.id("node", node.id())
                                    .resource(node.id())
                                    .change(Change.update(
                                            "node", node.id(), node.name(), "restores its data elsewhere"));
                        },
                        this::status);
    }

    /** A restored log has the health from the time of its backup, so there a node that has not connected since counts as offline. */
    private void requireOff(Node node) {
        boolean off = node.health() == NodeState.Health.OFFLINE
                || node.state() == NodeState.Admission.REVOKED
                || new Recoveries(cluster.store).withholds(node.id());
        if (!off || connected.test(node.id())) {
            throw new ProblemException(Problem.of(
                            ErrorCode.INVALID_STATE,
                            "node " + node.name() + " is not offline, and its data is newer than any backup")
                    .withHint("to move its workloads: vt nodes drain " + node.name()));
        }
    }

    private boolean sharesMachine(Edge edge, Node node) {
        return !fleet.presence.isConnected(edge.id())
                && (edge.name().equals(node.name())
                        || edge.addresses()
                                .valueStream()
                                .anyMatch(address -> node.underlayAddress()
                                        .equals(Optional.of(InetAddress.ofLiteral(address.asText())))));
    }

    /** What an earlier request has listed is no longer on the node, but its restore may have failed. */
    private List<Item> items(Node node, Optional<NodeRestore> earlier) {
        Map<String, Item> items = new HashMap<>();
        data.forEach(kind -> kind.on(node.id())
                .forEach((id, name) -> items.put(id, new Item(kind.kind(), id, name, Step.PENDING, null, null))));
        earlier.ifPresent(restore ->
                restore.items().forEach(item -> items.put(item.id(), item.at(Step.PENDING, null))));
        return items.values().stream()
                .sorted(Comparator.comparing(Item::kind)
                        .thenComparing(Item::name)
                        .thenComparing(Item::id))
                .toList();
    }

    private Optional<ObjectNode> status(String nodeId) {
        return NodeRestore.find(cluster.store, nodeId).map(restore -> {
            Node node = fleet.nodes.find(nodeId).orElseThrow();
            Optional<String> obstacle = reconciler.obstacle();
            return RecordJson.write(new NodeRestoreStatus(
                    nodeId,
                    node.name(),
                    node.deleted(),
                    restore.items().stream()
                            .flatMap(item -> progress(item, obstacle).stream())
                            .toList()));
        });
    }

    private Optional<RestoredItem> progress(Item item, Optional<String> obstacle) {
        if (item.step() == Step.PENDING) {
            return Optional.of(shown(item, Status.WAITING, obstacle.orElse(item.refusal())));
        }
        NodeData.Condition now = dataOf(item.kind()).condition(item.id());
        return switch (now.state()) {
            case DELETED -> Optional.empty();
            case PRESENT -> Optional.of(shown(item, Status.RESTORED, null));
            case RESTORING -> Optional.of(shown(item, Status.RESTORING, now.detail()));
            case LOST ->
                Optional.of(
                        item.step() == Step.NO_BACKUP
                                ? shown(item, Status.NO_BACKUP, null)
                                : shown(item, Status.FAILED, item.refusal() == null ? now.detail() : item.refusal()));
        };
    }

    private static RestoredItem shown(Item item, Status status, @Nullable String detail) {
        return new RestoredItem(item.kind(), item.id(), item.name(), status, item.dataTime(), detail);
    }
}
