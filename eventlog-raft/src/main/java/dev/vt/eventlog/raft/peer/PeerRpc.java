package dev.vt.eventlog.raft.peer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.TimeDuration;

/** Implements the Ratis RPC interface on top of {@link Peer} and {@link PeerListener}. Thread-safe. */
final class PeerRpc implements RaftServerRpc {
    private final RpcType type;
    private final PeerSockets sockets;
    private final PeerListener listener;
    private final Duration responseTimeout;
    private final Map<RaftPeerId, Peer> peers = new ConcurrentHashMap<>();
    private final RatisDeadlockBreaker deadlockBreaker = new RatisDeadlockBreaker();
    private final ExecutorService waiting = Executors.newVirtualThreadPerTaskExecutor();

    PeerRpc(RpcType type, PeerSockets sockets, InetSocketAddress address, RaftServer server) {
        this.type = type;
        this.sockets = sockets;
        TimeDuration timeout = RaftServerConfigKeys.Rpc.requestTimeout(server.getProperties());
        this.responseTimeout = Duration.ofMillis(timeout.toLong(TimeUnit.MILLISECONDS));
        DemotedVoters demoted = new DemotedVoters(server);
        try {
            this.listener = new PeerListener(
                    sockets,
                    address,
                    (call, request) -> call.on(server, request).thenCompose(demoted::beforeSending),
                    new DeadLeaderDetector(server, this::peer)::suspect);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen for other servers on " + address, e);
        }
    }

    @Override
    public RpcType getRpcType() {
        return type;
    }

    @Override
    public void start() {
        listener.start();
        deadlockBreaker.start();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return listener.address();
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> known) {
        for (RaftPeer peer : known) {
            peers.compute(peer.getId(), (id, before) -> {
                if (before != null && before.address().equals(peer.getAddress())) {
                    return before;
                }
                if (before != null) {
                    before.close();
                }
                return new Peer(sockets, peer.getAddress(), responseTimeout);
            });
        }
    }

    Peer peer(RaftPeerId id) throws IOException {
        Peer peer = peers.get(id);
        if (peer == null) {
            throw new IOException("no known address for " + id);
        }
        return peer;
    }

    private ByteString call(PeerCall call, RaftRpcRequestProto header, MessageLite request) throws IOException {
        return peer(RaftPeerId.valueOf(header.getReplyId())).call(call, request);
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        return RequestVoteReplyProto.parseFrom(call(PeerCall.VOTE, request.getServerRequest(), request));
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return StartLeaderElectionReplyProto.parseFrom(
                call(PeerCall.START_ELECTION, request.getServerRequest(), request));
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        return InstallSnapshotReplyProto.parseFrom(call(PeerCall.SNAPSHOT, request.getServerRequest(), request));
    }

    /** {@link PeerAppender} has a connection of its own. */
    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        return AppendEntriesReplyProto.parseFrom(call(PeerCall.APPEND, request.getServerRequest(), request));
    }

    @Override
    public RaftServerAsynchronousProtocol async() {
        return new RaftServerAsynchronousProtocol() {
            @Override
            public CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(AppendEntriesRequestProto request) {
                return later(() -> appendEntries(request));
            }

            @Override
            public CompletableFuture<ReadIndexReplyProto> readIndexAsync(ReadIndexRequestProto request) {
                return later(() ->
                        ReadIndexReplyProto.parseFrom(call(PeerCall.READ_INDEX, request.getServerRequest(), request)));
            }
        };
    }

    private interface Blocking<T> {
        T call() throws IOException;
    }

    private <T> CompletableFuture<T> later(Blocking<T> call) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return call.call();
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                waiting);
    }

    /** Connections that failed are closed where they are used. */
    @Override
    public void handleException(RaftPeerId peer, Exception e, boolean reconnect) {}

    @Override
    public void close() throws IOException {
        peers.values().forEach(Peer::close);
        deadlockBreaker.close();
        waiting.shutdownNow();
        listener.close();
    }
}
