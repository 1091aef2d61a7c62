package dev.vt.control.transport.machineapi;

import dev.vt.api.proto.Membership;
import dev.vt.api.proto.ServerList;
import dev.vt.api.proto.ToNode;
import dev.vt.control.cluster.blob.BlobServer;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.cluster.membership.StateComparison;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.crypto.ca.AuthoritySet;
import dev.vt.control.fleet.edge.EdgePresence;
import dev.vt.control.fleet.edge.Edges;
import dev.vt.control.fleet.enrollment.CertificateRenewer;
import dev.vt.control.fleet.enrollment.Enroller;
import dev.vt.control.fleet.enrollment.MasterKeyGrants;
import dev.vt.control.fleet.lease.LeaseRenewals;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.ViewDigests;
import dev.vt.eventlog.store.SnapshotSource;
import dev.vt.kernel.DiskUsage;
import dev.vt.kernel.IdSource;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server on the gRPC port, which serves both the machine API and the public API. Calls run on virtual threads and
 * may block.
 */
public final class GrpcServer implements NodeLinks, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(GrpcServer.class);
    /**
     * Raised to SEVERE so that client errors are not logged as warnings. The reference prevents the JDK from collecting
     * the logger and its level.
     */
    private static final java.util.logging.Logger TRANSPORT_LOG =
            java.util.logging.Logger.getLogger("io.grpc.netty.shaded.io.grpc.netty");

    private static final int MAX_MESSAGE = 4 << 20;
    private static final int MAX_HEADERS = 16 << 10;
    /** The limit per connection. Most calls are a node's exec sessions and log queries. */
    private static final int MAX_CALLS = 1024;

    /** Also limits how much one hop of an exec session buffers in each direction. */
    private static final int FLOW_WINDOW = 256 << 10;

    /**
     * The dependencies of the machine API.
     *
     * @param membership returns what a node needs to find the other machines
     * @param migrations tests whether a node currently takes part in a VM operation
     * @param authorities the active CAs
     */
    public record Wiring(
            StateReader state,
            Clusters clusters,
            Nodes nodes,
            Heartbeats heartbeats,
            Function<String, Membership> membership,
            Supplier<ServerList> servers,
            BooleanSupplier hasLeader,
            LeaseRenewals leases,
            Edges edges,
            EdgePresence presence,
            Sources.Assignments assignments,
            Sources.Networks networks,
            Sources.StatusIntake statuses,
            Sources.Storage storage,
            Sources.StorageIntake storageReports,
            Sources.StandaloneVms vms,
            Sources.VmIntake vmReports,
            Sources.Recovery recovery,
            Sources.RouteBackends routes,
            Sources.Certificates certificates,
            Sources.SecretFiles secrets,
            Sources.PullTokens pullTokens,
            Sources.JobKeys jobKeys,
            BiPredicate<String, String> migrations,
            ExecDialBack execs,
            LogDialBack logs,
            Supplier<AuthoritySet> authorities,
            IdSource ids,
            Clock clock) {}

    /**
     * The dependencies of the services that other servers call.
     *
     * @param followers the members that this server knows to be up to date with the active CAs
     * @param others further services from other packages
     */
    public record ForServers(
            Supplier<SnapshotSource> snapshots,
            Supplier<List<ViewDigests>> views,
            Supplier<StateComparison.Followers> followers,
            Supplier<DiskUsage> disk,
            BlobServer blobs,
            List<BindableService> others) {}

    private final Wiring wiring;
    private final NodeStreams nodes;
    private final EdgeStreams edges;
    private final LogTail tail;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private volatile @Nullable Server server;
    private volatile boolean stopped;

    public GrpcServer(Wiring wiring) {
        this.wiring = wiring;
        AuthorityNotices notices = new AuthorityNotices(wiring.authorities());
        this.nodes = new NodeStreams(
                wiring.state(),
                wiring.clusters(),
                wiring.nodes(),
                wiring.heartbeats(),
                wiring.membership(),
                wiring.assignments(),
                wiring.networks(),
                wiring.statuses(),
                wiring.storage(),
                wiring.storageReports(),
                wiring.vms(),
                wiring.vmReports(),
                wiring.recovery(),
                notices,
                wiring.clock(),
                wiring.ids());
        this.edges = new EdgeStreams(
                wiring.state(),
                wiring.clusters(),
                wiring.edges(),
                wiring.presence(),
                wiring.routes(),
                wiring.certificates(),
                wiring.servers(),
                wiring.hasLeader(),
                notices);
        this.tail = new LogTail(wiring.state());
        tail.add(nodes::onEvent);
        tail.add(edges::onEvent);
    }

    /**
     * Starts listening. The views must be open.
     *
     * @param open the services that need no client certificate
     * @param forServers null in direct mode
     * @throws UncheckedIOException if the port cannot be bound
     */
    public void start(
            InetSocketAddress listen,
            SslContext tls,
            Enroller enroller,
            CertificateRenewer renewer,
            MasterKeyGrants grants,
            EnrollmentForwarder forwarder,
            List<ServerServiceDefinition> open,
            @Nullable ForServers forServers) {
        Set<String> openNames = open.stream()
                .map(service -> service.getServiceDescriptor().getName())
                .collect(Collectors.toUnmodifiableSet());
        TRANSPORT_LOG.setLevel(Level.SEVERE);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(listen)
                .sslContext(tls)
                .executor(executor)
                .intercept(new PeerAuthenticator(
                        wiring.nodes(),
                        wiring.edges(),
                        new Servers(wiring.state()),
                        openNames,
                        () -> stopped,
                        wiring.clock()))
                .addServices(open)
                .addService(new EnrollmentService(enroller, renewer, grants, forwarder))
                .addService(new NodePlaneService(
                        nodes,
                        wiring.execs(),
                        wiring.logs(),
                        wiring.secrets(),
                        wiring.pullTokens(),
                        wiring.jobKeys(),
                        wiring.leases(),
                        new MigrationRelay(wiring.migrations())))
                .addService(new EdgePlaneService(edges))
                .maxConcurrentCallsPerConnection(MAX_CALLS)
                .maxInboundMessageSize(MAX_MESSAGE)
                .maxInboundMetadataSize(MAX_HEADERS)
                .flowControlWindow(FLOW_WINDOW)
                .keepAliveTime(20, TimeUnit.SECONDS)
                .keepAliveTimeout(10, TimeUnit.SECONDS)
                .permitKeepAliveTime(5, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true);
        if (forServers != null) {
            builder.addService(new ServerPlaneService(
                    wiring.state(),
                    forServers.snapshots(),
                    forServers.views(),
                    wiring.heartbeats(),
                    wiring.presence(),
                    forServers.followers(),
                    forServers.disk(),
                    forServers.blobs()));
            forServers.others().forEach(builder::addService);
        }
        Server started = builder.build();
        try {
            started.start();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on " + listen, e);
        }
        server = started;
        tail.start();
        log.info("grpc server started host={} port={}", listen.getHostString(), started.getPort());
    }

    /**
     * Stops serving after this server's state has diverged. Only state comparisons are still answered; agents, edges
     * and exec clients fail over to another server.
     */
    public void stopServing() {
        stopped = true;
        wiring.execs().endAll();
        nodes.closeAll();
        edges.closeAll();
    }

    public int port() {
        Server started = server;
        if (started == null) {
            throw new IllegalStateException("not started");
        }
        return started.getPort();
    }

    @Override
    public boolean isConnected(String nodeId) {
        return nodes.isConnected(nodeId);
    }

    @Override
    public boolean send(String nodeId, ToNode message) {
        return nodes.send(nodeId, message);
    }

    /** Ends all streams and waits at most five seconds. */
    @Override
    public void close() {
        Server started = server;
        if (started != null) {
            started.shutdown();
        }
        nodes.closeAll();
        edges.closeAll();
        tail.close();
        if (started != null) {
            try {
                if (!started.awaitTermination(5, TimeUnit.SECONDS)) {
                    started.shutdownNow();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                started.shutdownNow();
            }
        }
        executor.close();
    }
}
