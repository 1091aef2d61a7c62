package dev.vt.control.fleet;

import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.config.ConfigEdits;
import dev.vt.control.cluster.config.section.DetectionSection;
import dev.vt.control.cluster.continuousbackup.ContinuousBackupFeature;
import dev.vt.control.fleet.carotation.AuthorityFeature;
import dev.vt.control.fleet.carotation.AuthorityFollowers;
import dev.vt.control.fleet.diskspace.FullDiskHandover;
import dev.vt.control.fleet.diskspace.MachineDisks;
import dev.vt.control.fleet.doctor.DoctorFeature;
import dev.vt.control.fleet.doctor.Redundancy;
import dev.vt.control.fleet.doctor.SingleNodeWorkload;
import dev.vt.control.fleet.edge.EdgeFeature;
import dev.vt.control.fleet.edge.EdgeGauges;
import dev.vt.control.fleet.edge.EdgePresence;
import dev.vt.control.fleet.edge.Edges;
import dev.vt.control.fleet.enrollment.CertificateRenewer;
import dev.vt.control.fleet.enrollment.Enroller;
import dev.vt.control.fleet.enrollment.EnrollmentFeature;
import dev.vt.control.fleet.gossip.GossipFeature;
import dev.vt.control.fleet.lease.LeaseRenewals;
import dev.vt.control.fleet.lease.Leases;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.KernelRollback;
import dev.vt.control.fleet.node.NodeAddresses;
import dev.vt.control.fleet.node.NodeConditions;
import dev.vt.control.fleet.node.NodeFeature;
import dev.vt.control.fleet.node.NodeGauges;
import dev.vt.control.fleet.node.NodeWorkloads;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.fleet.node.StartGauges;
import dev.vt.control.fleet.region.RegionAssignment;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.StateReader;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Wires the fleet domain. */
public final class FleetDomain {
    private static final Duration LEADER_CONTACT = Duration.ofSeconds(2);

    public final Nodes nodes;
    public final Edges edges;
    public final Heartbeats heartbeats;
    public final NodeConditions conditions;
    public final LeaseRenewals leases;
    public final GossipFeature gossip;
    public final EdgePresence presence;
    public final AuthorityFollowers followers;
    public final MachineDisks disks;

    private final ClusterDomain cluster;
    private final ClusterDomain.Peers peers;
    private final ServerContext context;

    public FleetDomain(ClusterDomain cluster, ClusterDomain.Peers peers) {
        this.cluster = cluster;
        this.peers = peers;
        this.context = cluster.context;
        this.nodes = new Nodes(context.state(), context.system());
        this.edges = new Edges(context.state(), context.system());
        this.heartbeats = new Heartbeats(context.clock(), this::detection);
        this.conditions = new NodeConditions(context.clock(), heartbeats, this::detection);
        this.gossip = new GossipFeature(cluster, nodes, heartbeats.liveness());
        this.disks = new MachineDisks(cluster, peers, nodes, heartbeats);
        this.leases = new LeaseRenewals(context.state(), peers::role);
        this.presence =
                new EdgePresence(context.clock(), id -> peers.comparison().isHeardElsewhere(id));
        this.followers = new AuthorityFollowers(
                context.state(),
                nodes,
                edges,
                heartbeats,
                presence,
                cluster.authorities::activeFingerprints,
                peers.comparison()::followers,
                cluster.serverId);
    }

    /**
     * @param connected tests whether a node has a stream to this server
     * @param tenants the instances, volumes and VMs that can occupy a node
     */
    public List<Feature> features(
            Predicate<String> connected,
            List<NodeWorkloads> workloads,
            ContinuousBackupFeature backups,
            Supplier<List<SingleNodeWorkload>> onOneNode) {
        StateReader state = context.state();
        Mutations mutations = context.mutations();
        Clock clock = context.clock();
        return List.of(
                new NodeFeature(
                        mutations,
                        state,
                        nodes,
                        heartbeats,
                        conditions,
                        new NodeAddresses(nodes, heartbeats, context.system(), edges::replaceAddress),
                        connected,
                        peers.comparison()::isHeardElsewhere,
                        workloads,
                        this::detection,
                        () -> cluster.config.get().network(),
                        clock),
                gossip,
                new DoctorFeature(
                        cluster,
                        peers.isRaft(),
                        nodes,
                        edges,
                        heartbeats,
                        conditions,
                        gossip,
                        backups,
                        disks,
                        new Redundancy(cluster, peers.isRaft(), nodes, edges, presence, onOneNode)),
                new Leases(),
                new RegionAssignment(mutations, nodes, edges, cluster.servers),
                new EdgeFeature(mutations, state, edges, presence, clock),
                new AuthorityFeature(
                        mutations,
                        context.system(),
                        state,
                        cluster.clusters,
                        followers,
                        cluster.keys,
                        () -> cluster.config.get().certificates(),
                        clock),
                new EnrollmentFeature(
                        mutations, state, peers.isRaft(), clock, context.random(), cluster::retainCredentialUntil),
                new KernelRollback(new ConfigEdits(state, cluster.clusters), heartbeats, context.system()));
    }

    /** Returns whether this server is the leader or has just heard from it. */
    public boolean hasLeader() {
        return peers.role()
                .sinceLeader()
                .filter(age -> age.compareTo(LEADER_CONTACT) < 0)
                .isPresent();
    }

    public Enroller enroller() {
        return new Enroller(
                context.state(), context.system(), cluster.clusters, nodes, edges, cluster.authorities, cluster.keys);
    }

    public CertificateRenewer renewer() {
        return new CertificateRenewer(
                context,
                cluster.clusters,
                nodes,
                edges,
                cluster.authorities,
                () -> cluster.config.get().certificates().overlap(),
                cluster.metrics);
    }

    /** Returns the reconcilers that belong to no feature. */
    public List<Reconciler> reconcilers() {
        return peers.isRaft() ? List.of(new FullDiskHandover(cluster, peers)) : List.of();
    }

    public List<Runnable> gauges() {
        return List.of(
                disks::updateGauges,
                new NodeGauges(cluster.metrics, context.state()),
                new StartGauges(cluster.metrics, nodes, heartbeats),
                new EdgeGauges(cluster.metrics, edges, presence));
    }

    private DetectionSection detection() {
        return cluster.config.get().detection();
    }
}
