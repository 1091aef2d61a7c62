package dev.vt.control.transport;

import dev.vt.api.proto.ToNode;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.fleet.FleetDomain;
import dev.vt.control.transport.machineapi.ExecDialBack;
import dev.vt.control.transport.machineapi.GrpcServer;
import dev.vt.control.transport.machineapi.LogDialBack;
import dev.vt.control.transport.machineapi.NodeLinks;
import dev.vt.control.transport.machineapi.Sources;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Wires the gRPC port. Until {@link #createServer} is called, no node is connected. */
public final class TransportDomain implements NodeLinks {
    /**
     * The compute domain's part of the machine API.
     *
     * @param migrations tests whether a node takes part in a VM operation
     */
    public record ComputeSources(
            Sources.Assignments assignments,
            Sources.StatusIntake statuses,
            Sources.StandaloneVms vms,
            Sources.VmIntake vmReports,
            Sources.SecretFiles secrets,
            Sources.PullTokens pullTokens,
            BiPredicate<String, String> migrations,
            ExecDialBack execs,
            LogDialBack logs) {}

    /** The storage domain's part of the machine API. */
    public record StorageSources(
            Sources.Storage planned,
            Sources.StorageIntake reports,
            Sources.JobKeys jobKeys,
            Sources.Recovery recovery) {}

    /** The network domain's part of the machine API. */
    public record NetworkSources(
            Sources.Networks networks, Sources.RouteBackends routes, Sources.Certificates certificates) {}

    private final ClusterDomain cluster;
    private final FleetDomain fleet;
    private volatile @Nullable GrpcServer server;

    public TransportDomain(ClusterDomain cluster, FleetDomain fleet) {
        this.cluster = cluster;
        this.fleet = fleet;
    }

    /** Creates the gRPC server; the caller starts and closes it. Call once. */
    public GrpcServer createServer(ComputeSources compute, StorageSources storage, NetworkSources network) {
        GrpcServer created = new GrpcServer(new GrpcServer.Wiring(
                cluster.store,
                cluster.clusters,
                fleet.nodes,
                fleet.heartbeats,
                fleet.gossip::membership,
                fleet.gossip::servers,
                fleet::hasLeader,
                fleet.leases,
                fleet.edges,
                fleet.presence,
                compute.assignments(),
                network.networks(),
                compute.statuses(),
                storage.planned(),
                storage.reports(),
                compute.vms(),
                compute.vmReports(),
                storage.recovery(),
                network.routes(),
                network.certificates(),
                compute.secrets(),
                compute.pullTokens(),
                storage.jobKeys(),
                compute.migrations(),
                compute.execs(),
                compute.logs(),
                cluster.authorities,
                cluster.context.ids(),
                cluster.context.clock()));
        server = created;
        return created;
    }

    @Override
    public boolean isConnected(String nodeId) {
        GrpcServer current = server;
        return current != null && current.isConnected(nodeId);
    }

    @Override
    public boolean send(String nodeId, ToNode message) {
        GrpcServer current = server;
        return current != null && current.send(nodeId, message);
    }
}
