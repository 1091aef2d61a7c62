package dev.vt.eventlog.raft.peer;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;

/**
 * Makes an observer abstain instead of voting against a candidate. Ratis lets it vote only once its promotion is complete, which needs a leader. A
 * single voter that loses its leadership during that promotion is elected again if the observer is silent, but never if it objects.
 */
final class ObserverVotes {
    private ObserverVotes() {}

    static RequestVoteReplyProto vote(RaftServer server, RequestVoteRequestProto request) throws IOException {
        RaftGroupId group =
                RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId());
        if (server.getDivision(group).getInfo().isListener()) {
            throw new IOException("an observer does not vote");
        }
        return server.requestVote(request);
    }
}
