package dev.vt.control.server;

import dev.vt.control.apps.registry.RegistryFeature;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.blob.ReplicatedBlobs;
import dev.vt.control.cluster.config.section.RaftSection;
import dev.vt.control.cluster.membership.Departures;
import dev.vt.control.cluster.membership.DivergedException;
import dev.vt.control.cluster.membership.ServerAddresses;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.cluster.membership.StateComparison;
import dev.vt.control.cluster.store.DataDir;
import dev.vt.control.compute.exec.ExecServers;
import dev.vt.control.compute.usage.RequestRates;
import dev.vt.control.crypto.ca.ServerCertificates;
import dev.vt.control.crypto.ca.ServerIdentity;
import dev.vt.control.framework.http.ClusterRole;
import dev.vt.control.server.peer.BlobClient;
import dev.vt.control.server.peer.ComparisonClient;
import dev.vt.control.server.peer.EnrollmentClient;
import dev.vt.control.server.peer.ExecClient;
import dev.vt.control.server.peer.LogClient;
import dev.vt.control.server.peer.RaftRole;
import dev.vt.control.server.peer.SharedRole;
import dev.vt.control.server.peer.SnapshotClient;
import dev.vt.control.server.peer.UsageClient;
import dev.vt.control.transport.machineapi.EnrollmentForwarder;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.raft.Membership;
import dev.vt.eventlog.raft.RaftEventLog;
import dev.vt.eventlog.raft.RaftOptions;
import dev.vt.eventlog.store.EngineContext;
import dev.vt.eventlog.store.EventStore;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This server's view of the other servers, and the clients that reach them. In direct mode there is no Raft log, and
 * {@link #raftLog} throws.
 */
final class ServerGroup implements ClusterDomain.Peers {
    private static final Logger log = LoggerFactory.getLogger(ServerGroup.class);

    private final ServerOptions options;
    private final ClusterDomain cluster;
    private final ServerOptions.@Nullable Raft raft;
    private final Runnable cutOff;
    private final Departures departures;
    private final StateComparison comparison;
    private final ClusterRole role;
    private @Nullable RaftEventLog raftLog;

    /** @param cutOff disconnects nodes and edges when this server's state has diverged */
    ServerGroup(ServerOptions options, ClusterDomain cluster, Runnable cutOff) {
        this.options = options;
        this.cluster = cluster;
        this.raft = options.raft();
        this.cutOff = cutOff;
        this.departures = new Departures(cluster.store, cluster.store, cluster.serverId);
        this.comparison = new StateComparison(
                cluster.store,
                new ComparisonClient(this::identity, departures::markRefused),
                () -> raftLog().viewDigests(),
                () -> raftLog().leader(),
                cluster.serverId,
                this::stopServing);
        this.role = chooseRole();
    }

    private ClusterRole chooseRole() {
        if (raft != null) {
            return new RaftRole(
                    this::raftLog, cluster.term, cluster.servers, cluster.serverId, departures, comparison::isDiverged);
        }
        // A server publishes its addresses only if other servers may share its database.
        return ServerAddresses.parse(options.self().addresses()).isEmpty()
                ? ClusterRole.ALONE
                : new SharedRole(cluster.term, cluster.clusters, cluster.servers, cluster.serverId);
    }

    @Override
    public boolean isRaft() {
        return raft != null;
    }

    @Override
    public ClusterRole role() {
        return role;
    }

    Departures departures() {
        return departures;
    }

    @Override
    public StateComparison comparison() {
        return comparison;
    }

    @Override
    public RaftEventLog raftLog() {
        RaftEventLog made = raftLog;
        if (made == null) {
            throw new IllegalStateException("this server does not run in Raft mode");
        }
        return made;
    }

    EventStore openStore(ProjectionSet projections, EventSchemas schemas, EventStore.Config config) {
        if (raft == null) {
            return EventStore.open(options.postgres(), projections, schemas, config);
        }
        return EventStore.open(
                options.postgres(),
                projections,
                schemas,
                config,
                context -> RaftEventLog.factory(
                                configured(raft.options(), context),
                                new SnapshotClient(this::identity, this::grpcAddress, raft.seed()),
                                new LogClient(this::identity, this::grpcAddress),
                                made -> raftLog = made)
                        .create(context));
    }

    /** Applies the {@code raft.*} keys, which Ratis reads only when it starts. */
    private RaftOptions configured(RaftOptions base, EngineContext context) {
        try (Handle views = context.connect()) {
            RaftSection keys = cluster.config.readAtStart(views).raft();
            // A new server has no record yet.
            String region = Servers.regionAtStart(views, cluster.serverId)
                    .orElse(options.self().region());
            Duration margin = region.isEmpty() ? Duration.ZERO : keys.regionMargin();
            RaftOptions.Timing timing = new RaftOptions.Timing(
                    keys.electionTimeoutMin().plus(margin),
                    keys.electionTimeoutMax().plus(margin),
                    keys.heartbeat(),
                    keys.snapshotEntries(),
                    keys.snapshotLog().bytes(),
                    keys.keptEntries(),
                    base.timing().digestEvents());
            log.info("starting Raft settings={}", timing);
            return base.withTiming(timing);
        }
    }

    /**
     * Returns why this server must restart to take part in the Raft group again. A server that has left or was removed
     * has not failed: Ratis closes it on purpose, and a restart would not help.
     */
    Optional<String> failure() {
        RaftEventLog running = raftLog;
        return running == null || departures.ofSelf().isPresent() ? Optional.empty() : running.failure();
    }

    private Optional<URI> grpcAddress(String serverId) {
        return cluster.servers.find(serverId).flatMap(Servers.Server::addresses).map(ServerAddresses::grpc);
    }

    /**
     * Whether this server was asked to leave and has been removed from the Raft group, so that it can stop without
     * affecting the quorum.
     */
    boolean hasLeft() {
        return raft != null
                && departures.ofSelf().filter("left"::equals).isPresent()
                && (raftLog().failure().isPresent()
                        || raftLog()
                                .membership()
                                .current()
                                .find(cluster.serverId)
                                .isEmpty());
    }

    /** Whether this server knows of a leader. */
    boolean follows() {
        return raft == null
                ? role.leader().isPresent()
                : raftLog().sinceLeader().isPresent();
    }

    /**
     * Returns what is needed to renew the identity that this server received when it joined; the first server signs its
     * own. Null in direct mode.
     */
    ServerCertificates.@Nullable Member member() {
        if (raft == null) {
            return null;
        }
        ServerAddresses addresses =
                ServerAddresses.parse(options.self().addresses()).orElseThrow();
        return new ServerCertificates.Member(
                options.dataDir(), cluster.serverId, cluster.clusters.require().id(), addresses.hosts(), raft.tls());
    }

    private ServerIdentity identity() {
        return (raft == null
                        ? ServerIdentity.load(options.dataDir())
                        : raft.tls().identity())
                .orElseThrow();
    }

    /** Returns the client for exec calls to other servers. */
    ExecServers execServers() {
        return raft == null
                ? ExecServers.ALONE
                : new ExecClient(
                        this::identity, cluster.term, () -> raftLog().leader(), cluster.servers, cluster.serverId);
    }

    /** Returns the source of the other servers' request rates, which has none in direct mode. */
    Supplier<List<RequestRates>> requestRates() {
        return raft == null
                ? List::of
                : new UsageClient(this::identity, cluster.servers, cluster.serverId)::requestRates;
    }

    /** Returns the forwarder of enrollment requests, which only the leader records. */
    EnrollmentForwarder admission() {
        return raft == null
                ? EnrollmentForwarder.HERE
                : new EnrollmentClient(
                        this::identity,
                        cluster.term,
                        () -> raftLog()
                                .leader()
                                .filter(id -> !id.equals(cluster.serverId))
                                .flatMap(this::grpcAddress));
    }

    /** Returns the servers whose registries replicate this one; null in direct mode. */
    RegistryFeature.@Nullable Others registries() {
        if (raft == null) {
            return null;
        }
        return new RegistryFeature.Others(
                new ReplicatedBlobs.Group(
                        cluster.serverId,
                        () -> raftLog().membership().current().voters().stream()
                                .map(Membership.Member::id)
                                .collect(Collectors.toUnmodifiableSet()),
                        cluster.servers::live),
                new BlobClient(this::identity),
                limit -> raftLog().barrier(limit));
    }

    /**
     * Prevents a diverged server from starting.
     *
     * @throws DivergedException if its state was found to differ from that of the other servers
     */
    void requireUndiverged() {
        if (raft != null && Files.exists(diverged())) {
            throw new DivergedException(cluster.serverId);
        }
    }

    /**
     * Takes this diverged server out of service. The marker file makes that permanent, because a restart does not
     * repair the state.
     */
    private void stopServing() {
        DataDir.publish(diverged(), "state_diverged\n");
        cutOff.run();
        if (cluster.term.epoch().isPresent()) {
            raftLog()
                    .membership()
                    .transferLeadership(null, cluster.config.get().raft().transferWithin());
        }
    }

    private Path diverged() {
        return options.dataDir().resolve("state-diverged");
    }
}
