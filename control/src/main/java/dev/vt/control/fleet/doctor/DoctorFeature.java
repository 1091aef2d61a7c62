package dev.vt.control.fleet.doctor;

import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.continuousbackup.ContinuousBackupFeature;
import dev.vt.control.cluster.health.ServiceFeature;
import dev.vt.control.cluster.membership.ClusterCondition;
import dev.vt.control.crypto.ca.LateRenewals;
import dev.vt.control.fleet.diskspace.MachineDisks;
import dev.vt.control.fleet.edge.Edges;
import dev.vt.control.fleet.gossip.GossipFeature;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.NodeConditions;
import dev.vt.control.fleet.node.NodeState.Admission;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.Feature;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the facts for {@link ClusterChecks}, and serves the result. */
public final class DoctorFeature implements Feature {
    @Ref("ClusterChecks")
    record Response(@Doc("The server that answered.") String serverId, List<Check> items) {}

    private final ClusterDomain cluster;
    private final boolean raft;
    private final Nodes nodes;
    private final Edges edges;
    private final Heartbeats heartbeats;
    private final NodeConditions conditions;
    private final GossipFeature gossip;
    private final ContinuousBackupFeature backups;
    private final MachineDisks disks;
    private final Redundancy redundancy;

    public DoctorFeature(
            ClusterDomain cluster,
            boolean raft,
            Nodes nodes,
            Edges edges,
            Heartbeats heartbeats,
            NodeConditions conditions,
            GossipFeature gossip,
            ContinuousBackupFeature backups,
            MachineDisks disks,
            Redundancy redundancy) {
        this.redundancy = redundancy;
        this.disks = disks;
        this.cluster = cluster;
        this.raft = raft;
        this.nodes = nodes;
        this.edges = edges;
        this.heartbeats = heartbeats;
        this.conditions = conditions;
        this.gossip = gossip;
        this.backups = backups;
    }

    @Override
    public String name() {
        return "doctor";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(OverviewSource.problems(
                "servers, nodes and their disks",
                Access.operator("cluster:read"),
                () -> ClusterChecks.of(facts()).stream()
                        .filter(check -> !check.equals(ClusterChecks.STORE_ON_MACHINE))
                        .flatMap(check -> check.problem().stream())
                        .toList()));
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(Endpoint.get(
                        "cluster.doctor",
                        "/v1/cluster/doctor",
                        Access.operator("cluster:read"),
                        call -> Reply.ok(RecordJson.write(new Response(cluster.serverId, allChecks()))))
                .withSignature(new Signature(
                        "Check the voters, nodes, disks, ports, clocks, versions, backups and redundancy",
                        Signature.Kind.GET,
                        null,
                        Response.class)));
    }

    private List<Check> allChecks() {
        return Stream.concat(ClusterChecks.of(facts()).stream(), redundancy.checks().stream())
                .toList();
    }

    private ClusterChecks.Facts facts() {
        List<ClusterChecks.NodeFacts> active = nodes.all().stream()
                .filter(node -> node.state() == Admission.ACTIVE || node.state() == Admission.DRAINING)
                .map(node -> new ClusterChecks.NodeFacts(
                        node.name(),
                        node.health(),
                        node.agentVersion(),
                        conditions.clockSkew(node.id()),
                        node.underlayAddress().isPresent(),
                        heartbeats.signals(node.id())))
                .toList();
        return new ClusterChecks.Facts(
                cluster.context.clock().instant(),
                ServiceFeature.VERSION,
                raft,
                cluster.servers.live(),
                active,
                gossip.members(),
                new ClusterChecks.BackupFacts(
                        backups.isCurrent(),
                        backups.conditions().stream()
                                .map(ClusterCondition::detail)
                                .toList(),
                        backups.storeName(),
                        backups.storeIsOnThisMachine()),
                disks.all(),
                gossip.missingAddress().map(InetAddress::getHostAddress),
                cluster.time.status(cluster.servers::names),
                awaitingApproval());
    }

    private List<Subject> awaitingApproval() {
        Set<String> waiting =
                new LateRenewals(cluster.store, cluster.context.clock().instant()).waiting();
        if (waiting.isEmpty()) {
            return List.of();
        }
        Stream<Subject> waitingNodes = nodes.all().stream()
                .filter(node -> node.state() != Admission.REVOKED && waiting.contains(node.id()))
                .map(node -> Subject.inCluster(Subject.Kind.NODE, node.id(), node.name()));
        Stream<Subject> waitingEdges = edges.all().stream()
                .filter(edge -> !edge.isRevoked() && waiting.contains(edge.id()))
                .map(edge -> Subject.inCluster(Subject.Kind.EDGE, edge.id(), edge.name()));
        return Stream.concat(waitingNodes, waitingEdges).toList();
    }
}
