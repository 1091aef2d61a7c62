package dev.vt.eventlog.raft;

import dev.vt.eventlog.raft.peer.PeerRpcType;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.server.storage.RaftStorage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This server's Ratis server, and its part of the one Raft group. Thread-safe. */
final class RatisServer {
    private static final Logger log = LoggerFactory.getLogger(RatisServer.class);
    private static final Duration STEP_DOWN_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMinutes(1);

    private final RaftRequests requests;
    private volatile RaftServer.@Nullable Division division;

    RatisServer(RaftOptions options, LogStateMachine machine) {
        RaftGroupId group = RaftGroupId.valueOf(options.group());
        try {
            RaftServer server = RaftServer.newBuilder()
                    .setServerId(RaftPeerId.valueOf(options.selfId()))
                    .setGroup(RaftGroup.valueOf(group, founders(options)))
                    .setStateMachineRegistry(id -> machine)
                    .setProperties(RaftSettings.of(options))
                    .setParameters(parameters(options))
                    .setOption(RaftStorage.StartupOption.RECOVER)
                    .build();
            this.requests = new RaftRequests(server, group);
        } catch (IOException e) {
            throw new RaftLogException("could not create a Raft server in " + options.directory(), e);
        }
    }

    /** A joining server starts as a group that contains only itself, as an observer. */
    private static List<RaftPeer> founders(RaftOptions options) {
        if (options.founding().isEmpty()) {
            return List.of(RaftRequests.peer(options.selfId(), options.selfAddress(), false));
        }
        return options.founding().stream()
                .map(peer -> RaftRequests.peer(peer.id(), peer.address(), true))
                .toList();
    }

    private static Parameters parameters(RaftOptions options) {
        Parameters parameters = new Parameters();
        String address = options.selfAddress();
        int colon = address.lastIndexOf(':');
        PeerRpcType.listen(
                parameters,
                new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))));
        PeerRpcType.heartbeat(parameters, options.timing().heartbeat());
        RaftOptions.Tls tls = options.tls();
        if (tls != null) {
            PeerRpcType.secure(parameters, tls.keys(), tls.trust());
        }
        return parameters;
    }

    void start() {
        try {
            requests.server().start();
            division = requests.server().getDivision(requests.group());
        } catch (IOException e) {
            throw new RaftLogException("could not start the Raft server", e);
        }
    }

    private RaftServer.Division division() {
        RaftServer.Division current = division;
        if (current == null) {
            throw new IllegalStateException("the log has not been started");
        }
        return current;
    }

    /**
     * Calls the division directly: through the server, each request would change threads twice and contend for one
     * lock.
     */
    private RaftClientAsynchronousProtocol asynchronous() {
        return division() instanceof RaftClientAsynchronousProtocol direct ? direct : requests.server();
    }

    RaftServer server() {
        return requests.server();
    }

    /** Whether it was started and has closed since. */
    boolean hasClosed() {
        RaftServer.Division current = division;
        return current != null
                && (!current.getInfo().isAlive()
                        || requests.server().getLifeCycleState().isClosingOrClosed());
    }

    boolean isLeader() {
        RaftServer.Division current = division;
        return current != null
                && current.getInfo().isAlive()
                && current.getInfo().isLeader();
    }

    Optional<String> leader() {
        RaftServer.Division current = division;
        return current == null
                ? Optional.empty()
                : Optional.ofNullable(current.getInfo().getLeaderId()).map(RaftPeerId::toString);
    }

    /** Returns the id of the leader if it is another server. */
    Optional<String> otherLeader() {
        return leader().filter(id -> !id.equals(requests.self().toString()));
    }

    Optional<Duration> sinceLeader() {
        RaftProtos.RoleInfoProto role = division().getInfo().getRoleInfoProto();
        if (role.hasLeaderInfo()) {
            return Optional.of(Duration.ZERO);
        }
        RaftProtos.ServerRpcProto leader = role.getFollowerInfo().getLeaderInfo();
        return role.hasFollowerInfo() && leader.hasId()
                ? Optional.of(Duration.ofMillis(leader.getLastRpcElapsedTimeMs()))
                : Optional.empty();
    }

    CompletableFuture<RaftClientReply> write(Proposal proposal) throws IOException {
        return asynchronous()
                .submitClientRequestAsync(requests.request(RaftClientRequest.writeRequestType(), proposal));
    }

    boolean barrier(Duration limit) throws InterruptedException {
        try {
            return asynchronous()
                    .submitClientRequestAsync(requests.request(RaftClientRequest.readRequestType(), Message.EMPTY))
                    .get(limit.toNanos(), TimeUnit.NANOSECONDS)
                    .isSuccess();
        } catch (IOException | ExecutionException | TimeoutException e) {
            log.debug("the leader did not confirm a read", e);
            return false;
        }
    }

    long takeSnapshot() throws IOException, ExecutionException, InterruptedException {
        RaftClientReply reply = requests.server()
                .snapshotManagementAsync(SnapshotManagementRequest.newCreate(
                        requests.client(),
                        requests.self(),
                        requests.group(),
                        requests.nextCall(),
                        SNAPSHOT_TIMEOUT.toMillis(),
                        1))
                .get();
        if (!reply.isSuccess()) {
            throw new IOException("a snapshot was refused", reply.getException());
        }
        return reply.getLogIndex();
    }

    RaftMembership membership() {
        return new RaftMembership(requests, division());
    }

    /** Called on the apply thread after the database has lost commits. */
    @Nullable
    CommittedEntry entryAt(long index) {
        try {
            RaftProtos.LogEntryProto entry = division().getRaftLog().get(index);
            if (entry == null) {
                throw new IllegalStateException("the Raft log has no entry " + index);
            }
            return entry.hasStateMachineLogEntry() ? LogStateMachine.committed(entry, null) : null;
        } catch (RaftLogIOException e) {
            throw new IllegalStateException("the Raft log cannot be read at " + index, e);
        }
    }

    void giveLeadershipAway() {
        RaftMembership membership = membership();
        Map<String, Long> lag = membership.lag();
        membership.current().voters().stream()
                .map(Membership.Member::id)
                .filter(lag::containsKey)
                .min(Comparator.comparing(lag::get))
                .ifPresent(best -> {
                    try {
                        membership.transferLeadership(best, STEP_DOWN_TIMEOUT);
                    } catch (MembershipException e) {
                        log.info("cannot transfer leadership, the other servers will hold an election to={}", best, e);
                    }
                });
    }

    void close() {
        try {
            requests.server().close();
        } catch (IOException e) {
            log.warn("cannot close the Raft server", e);
        }
    }
}
