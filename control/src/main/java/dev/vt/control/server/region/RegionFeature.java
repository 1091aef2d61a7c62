package dev.vt.control.server.region;

import dev.vt.control.apps.AppsDomain;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.compute.ComputeDomain;
import dev.vt.control.compute.placement.WorkloadRegions.Census;
import dev.vt.control.compute.vm.VmViews;
import dev.vt.control.fleet.FleetDomain;
import dev.vt.control.fleet.edge.Edge;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeState.Admission;
import dev.vt.control.fleet.node.RegionOutages;
import dev.vt.control.fleet.roundtrip.RoundTrips;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.postgres.lifecycle.DatabaseRegions;
import dev.vt.control.postgres.replication.Replication;
import dev.vt.control.server.region.RegionImpact.Named;
import dev.vt.control.server.region.RegionImpact.Outcome;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.scheduler.view.GroupView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Collects the facts about regions, and serves their status and the impact of their loss. Thread-safe. */
public record RegionFeature(
        ClusterDomain cluster,
        boolean raft,
        FleetDomain fleet,
        AppsDomain apps,
        ComputeDomain compute,
        DatabaseRegions databases)
        implements Feature {
    private static final Access READ = Access.operator("cluster:read");
    private static final int MAX_VOLUMES_PER_NODE = 1000;

    @Override
    public String name() {
        return "region";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get("regions.status", "/v1/regions", READ, call -> Reply.ok(RecordJson.write(status())))
                        .withSignature(new Signature(
                                "Get the state of each region, the round trips and the displaced replicas",
                                Signature.Kind.GET,
                                null,
                                RegionStatus.All.class)),
                Endpoint.get(
                                "regions.impact",
                                "/v1/regions/{name}/impact",
                                READ,
                                call -> Reply.ok(RecordJson.write(impact(call.pathParameter("name")))))
                        .withSignature(new Signature(
                                "List what the loss of a region would stop",
                                Signature.Kind.GET,
                                null,
                                RegionImpact.class)));
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(OverviewSource.problems("regions", READ, this::problems));
    }

    private List<ActiveProblem> problems() {
        RegionFacts facts = facts();
        List<ActiveProblem> problems = new ArrayList<>();
        for (String region : RegionOutages.unreachable(facts.nodes())) {
            problems.add(ActiveProblem.error(
                    RegionOutages.REASON,
                    Subject.inCluster(Subject.Kind.REGION, null, region),
                    "region " + region + " is unreachable",
                    "all its nodes fell silent together; its instances are left alone and may still be serving",
                    "vt regions impact " + region));
        }
        if (!facts.names().isEmpty()) {
            for (Node node : facts.nodesIn("")) {
                problems.add(ActiveProblem.warning(
                        "node_without_region",
                        Subject.inCluster(Subject.Kind.NODE, node.id(), node.name()),
                        "node " + node.name() + " has no region",
                        "other machines have one, and this node receives none of their workloads",
                        "vt regions assign REGION " + node.name()));
            }
        }
        return problems;
    }

    private RegionFacts facts() {
        List<Edge> edges = fleet.edges.all().stream()
                .filter(edge -> edge.serves() || edge.isDraining())
                .toList();
        return new RegionFacts(
                fleet.nodes.all().stream()
                        .filter(node -> node.state() != Admission.ENROLLED && node.state() != Admission.REVOKED)
                        .toList(),
                edges,
                edges.stream().map(Edge::id).filter(fleet.presence::isConnected).collect(Collectors.toSet()),
                cluster.servers.live(),
                cluster.clusters.require().leaderId(),
                raft);
    }

    private RegionStatus.All status() {
        RegionFacts facts = facts();
        Census census = compute.placement.regions().census();
        RoundTrips trips = RoundTrips.of(facts.nodes(), fleet.heartbeats);
        return new RegionStatus.All(
                facts.names().stream()
                        .map(region -> facts.status(region, census, trips))
                        .toList(),
                census.displacements().stream()
                        .map(each -> new RegionStatus.Displaced(
                                each.group().envId(),
                                envName(census.snapshot().group(each.group()).orElseThrow()),
                                each.group().processType(),
                                each.from(),
                                each.to(),
                                each.count(),
                                each.ready()))
                        .toList(),
                facts.unassigned());
    }

    private RegionImpact impact(String region) {
        RegionFacts facts = facts();
        if (!facts.names().contains(region)) {
            throw new ProblemException(Problem.of(ErrorCode.NOT_FOUND, "no machine is in this region")
                    .withHint("vt regions status"));
        }
        Census census = compute.placement.regions().census();
        RegionImpact.ControlPlane controlPlane = facts.controlPlaneWithout(region);
        List<DatabaseRegions.Located> managed = databases.all();
        // A database is listed as such, and not as its processes and volumes.
        Set<String> managedEnvs =
                managed.stream().map(each -> each.database().envId()).collect(Collectors.toSet());
        List<String> nodeIds = facts.nodesIn(region).stream().map(Node::id).toList();
        return new RegionImpact(
                region,
                controlPlane,
                census.snapshot().groups().stream()
                        .filter(group -> !managedEnvs.contains(group.key().envId()))
                        .flatMap(group -> facts.processWithout(region, census, group, () -> envName(group)).stream())
                        .toList(),
                volumes(nodeIds, managedEnvs),
                managed.stream()
                        .flatMap(each -> outcome(each, region, controlPlane.survives())
                                .map(outcome -> new RegionImpact.Database(
                                        each.database().id(), each.database().name(), outcome))
                                .stream())
                        .toList(),
                vms(nodeIds),
                facts.edgesIn(region).stream()
                        .map(edge -> new Named(edge.id(), edge.name()))
                        .toList(),
                (int) facts.edges().stream()
                        .filter(edge -> edge.serves() && !edge.region().equals(region))
                        .count());
    }

    private static Optional<Outcome> outcome(DatabaseRegions.Located located, String region, boolean hasLeader) {
        boolean losesStandby = region.equals(located.standbyRegion());
        if (!region.equals(located.region())) {
            // Only the leader can release a primary from its synchronous standby.
            return losesStandby ? Optional.of(hasLeader ? Outcome.REDUCED : Outcome.STOPS) : Optional.empty();
        }
        boolean takesOver =
                hasLeader && !losesStandby && located.database().replication().stage() == Replication.Stage.IN_SYNC;
        return Optional.of(takesOver ? Outcome.FAILS_OVER : Outcome.STOPS);
    }

    private List<Named> volumes(List<String> nodeIds, Set<String> exceptEnvs) {
        return cluster.context
                .state()
                .read(handle -> nodeIds.stream()
                        .flatMap(nodeId -> Volumes.onNode(handle, nodeId, MAX_VOLUMES_PER_NODE).stream())
                        .filter(volume -> !exceptEnvs.contains(volume.row().envId()))
                        .map(volume -> new Named(volume.id(), volume.name()))
                        .toList());
    }

    private List<Named> vms(List<String> nodeIds) {
        return cluster.context.state().read(handle -> {
            VmViews views = compute.vms.views(handle);
            return nodeIds.stream()
                    .flatMap(nodeId -> views.on(nodeId).stream())
                    .map(vm -> new Named(vm.id(), vm.name()))
                    .toList();
        });
    }

    private String envName(GroupView group) {
        OrgScope org = new OrgScope(group.orgId());
        return apps.envs
                .find(org, group.key().envId())
                .flatMap(env -> apps.apps
                        .find(org, Objects.requireNonNull(env.row().appId()))
                        .map(app -> app.name() + "/" + env.name()))
                .orElse(group.key().envId());
    }
}
