package dev.vt.eventlog.raft.peer;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.LeaderElectionManagementRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * Keeps a demoted voter running. Ratis leaves it in the follower role, so it starts an election when the leader is
 * silent. Ratis then closes it as if it had been removed, on its own or at the leader's request. Thread-safe.
 */
final class DemotedVoters {
    private final RaftServer server;
    private final ClientId client = ClientId.randomId();
    private boolean paused;
    private CompletableFuture<?> lastChange = CompletableFuture.completedFuture(null);

    DemotedVoters(RaftServer server) {
        this.server = server;
    }

    /** Takes this server's reply to another server, and returns the reply to send. */
    CompletableFuture<MessageLite> beforeSending(MessageLite reply) {
        try {
            if (reply instanceof AppendEntriesReplyProto append) {
                return pauseElectionsWhileObserver(group(append.getServerReply()))
                        .thenApply(_ -> reply);
            }
            if (reply instanceof RequestVoteReplyProto vote && vote.getShouldShutdown()) {
                RaftRpcReplyProto header = vote.getServerReply();
                // The candidate was demoted while it was down or cut off.
                if (isObserver(group(header), RaftPeerId.valueOf(header.getRequestorId()))) {
                    return CompletableFuture.completedFuture(
                            vote.toBuilder().setShouldShutdown(false).build());
                }
            }
            return CompletableFuture.completedFuture(reply);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** A membership applies as soon as it is appended, so this cannot wait for the state machine. */
    private synchronized CompletableFuture<?> pauseElectionsWhileObserver(RaftGroupId group) throws IOException {
        // A server that started as an observer has the listener role, in which it starts no election.
        boolean listener = server.getDivision(group).getInfo().isListener();
        boolean observer = !listener && isObserver(group, server.getId());
        if (observer != paused || lastChange.isCompletedExceptionally()) {
            paused = observer;
            LeaderElectionManagementRequest request = observer
                    ? LeaderElectionManagementRequest.newPause(client, server.getId(), group, 0)
                    : LeaderElectionManagementRequest.newResume(client, server.getId(), group, 0);
            lastChange = lastChange.handle((_, _) -> request).thenCompose(server::leaderElectionManagementAsync);
        }
        return lastChange;
    }

    private boolean isObserver(RaftGroupId group, RaftPeerId id) throws IOException {
        return server.getDivision(group).getRaftConf().getCurrentPeers(RaftPeerRole.LISTENER).stream()
                .anyMatch(peer -> peer.getId().equals(id));
    }

    private static RaftGroupId group(RaftRpcReplyProto header) {
        return RaftGroupId.valueOf(header.getRaftGroupId().getId());
    }
}
