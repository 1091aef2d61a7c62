package dev.vt.control.compute.relocation;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.compute.placement.InstancePlacements;
import dev.vt.control.compute.vm.scheduling.VmMoves;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.scheduler.view.GroupKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves explanations, the status of drains and the rebalancer, and registers the reconcilers that move VMs. */
public final class RelocationFeature implements Feature {
    private static final String EXPLAIN = "/v1/placement/explain";

    private final StateReader state;
    private final Mutations mutations;
    private final VmMoves moves;
    private final InstancePlacements instances;
    private final Drains drains;
    private final Rebalancing rebalancing;

    public RelocationFeature(
            ServerContext context, VmMoves moves, InstancePlacements instances, Supplier<ClusterConfig> config) {
        this.state = context.state();
        this.mutations = context.mutations();
        this.moves = moves;
        this.instances = instances;
        this.drains = new Drains(context, moves);
        this.rebalancing = new Rebalancing(context, moves, config);
    }

    @Override
    public String name() {
        return "relocation";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(drains, rebalancing);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                        "placement.explain_vm",
                        EXPLAIN + "/vms/{vm_id}",
                        "Explain the placement of a VM",
                        PlacementExplanation.class,
                        this::explainVm),
                get(
                        "placement.explain_instance",
                        EXPLAIN + "/instances/{instance_id}",
                        "Explain the placement of an instance",
                        PlacementExplanation.class,
                        this::explainInstance),
                get(
                        "placement.explain_process",
                        EXPLAIN + "/envs/{env_id}/processes/{process_type}",
                        "Explain where one more instance of a process would be placed",
                        PlacementExplanation.class,
                        this::explainProcess),
                get(
                        "nodes.drain_status",
                        "/v1/nodes/{node_id}/drain-status",
                        "List the workloads on a draining node, and why they have not moved",
                        DrainStatus.class,
                        this::drainStatus),
                get(
                        "rebalance.plan",
                        "/v1/rebalance/plan",
                        "List the migrations that the rebalancer would start",
                        RebalancePlan.class,
                        call -> rebalancing.plan()),
                Endpoint.post("rebalance.run", "/v1/rebalance/run", Access.operator("vms:write"), this::rebalance)
                        .audited()
                        .withSignature(new Signature(
                                "Start the first migrations of the plan; the receipt lists their operations, and the resource is the remaining plan",
                                Signature.Kind.UPDATE,
                                null,
                                RebalancePlan.class)));
    }

    private static <R extends Record> Endpoint get(
            String operation, String path, String summary, Class<R> response, Function<Call, R> read) {
        return Endpoint.get(
                        operation,
                        path,
                        Access.operator("cluster:read"),
                        call -> Reply.ok(RecordJson.write(read.apply(call))))
                .withSignature(new Signature(summary, Signature.Kind.GET, null, response));
    }

    private PlacementExplanation explainVm(Call call) {
        VmMoves.Explained found = moves.explain(call.pathParameter("vm_id")).orElseThrow(Refusals::notFound);
        VmLocation place = found.vm().place();
        return PlacementExplanation.of(
                found.vm().name(),
                found.policy(),
                found.strategy(),
                place == null ? null : place.nodeId(),
                found.explanation(),
                nodeNames());
    }

    private PlacementExplanation explainInstance(Call call) {
        return explanation(
                instances.ofInstance(call.pathParameter("instance_id")),
                "the instance does not exist, has stopped, or belongs to a task");
    }

    private PlacementExplanation explainProcess(Call call) {
        GroupKey key = new GroupKey(call.pathParameter("env_id"), call.pathParameter("process_type"));
        return explanation(instances.ofProcess(key), "the process is not deployed in this environment");
    }

    private PlacementExplanation explanation(Optional<InstancePlacements.Explained> explained, String otherwise) {
        InstancePlacements.Explained found =
                explained.orElseThrow(() -> new ProblemException(Problem.of(ErrorCode.NOT_FOUND, otherwise)));
        return PlacementExplanation.of(
                found.group().processType(),
                found.spec().placement().policy(),
                found.spec().strategy(),
                found.nodeId(),
                found.explanation(),
                nodeNames());
    }

    private Map<String, String> nodeNames() {
        return state.read(Nodes::all).stream().collect(Collectors.toMap(Node::id, Node::name));
    }

    private DrainStatus drainStatus(Call call) {
        List<Node> nodes = state.read(Nodes::all);
        Node node = nodes.stream()
                .filter(each -> each.id().equals(call.pathParameter("node_id")))
                .findFirst()
                .orElseThrow(Refusals::notFound);
        if (node.state() != NodeState.Admission.DRAINING) {
            return new DrainStatus(node.id(), false, false, List.of());
        }
        boolean unsettled = nodes.stream().anyMatch(each -> each.health() == NodeState.Health.SUSPECT);
        List<DrainStatus.Workload> workloads = Stream.concat(
                        drains.steps(node, moves.survey()).stream().map(DrainStatus.Workload::of),
                        instances.remainingOn(node.id()).stream()
                                .map(instance -> DrainStatus.Workload.of(instance, unsettled)))
                .toList();
        return new DrainStatus(node.id(), true, node.drainForced(), workloads);
    }

    private Reply rebalance(Call call) {
        return mutations.run(
                call,
                draft -> {
                    draft.resource("plan");
                    List<Rebalancing.Started> started = rebalancing.start(draft);
                    started.forEach(each -> draft.change(Change.create(
                            "operation", each.operationId(), each.move().vmName())));
                    if (!started.isEmpty()) {
                        Audit.allowed(
                                draft,
                                call,
                                "rebalance.run",
                                started.getFirst().move().vmId());
                    }
                },
                id -> Optional.of(RecordJson.write(rebalancing.plan())));
    }
}
