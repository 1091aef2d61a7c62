package dev.vt.eventlog.raft.peer;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election as soon as the leader's process has exited, without waiting for the election timeout. It detects
 * this when the leader's connections close and its host refuses new ones. An unnecessary election only causes a pause,
 * because Raft's voting rules still apply. Thread-safe.
 */
final class DeadLeaderDetector {
    private static final Logger log = LoggerFactory.getLogger(DeadLeaderDetector.class);
    /** The number of probes. An exiting process closes its sockets one at a time, so the first may still connect. */
    private static final int MAX_PROBES = 10;

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(20);
    /** The delay between voters, which avoids split votes. */
    private static final Duration HEAD_START = Duration.ofMillis(150);

    /** Other servers by their ids. */
    @FunctionalInterface
    interface Peers {
        Peer get(RaftPeerId id) throws IOException;
    }

    private final RaftServer server;
    private final Peers peers;

    DeadLeaderDetector(RaftServer server, Peers peers) {
        this.server = server;
        this.peers = peers;
    }

    /** @param append the last append request on a connection that has closed */
    void suspect(ByteString append) {
        try {
            RaftRpcRequestProto header =
                    AppendEntriesRequestProto.parseFrom(append).getServerRequest();
            RaftPeerId leader = RaftPeerId.valueOf(header.getRequestorId());
            RaftServer.Division division = server.getDivision(
                    RaftGroupId.valueOf(header.getRaftGroupId().getId()));
            if (follows(division, leader) && hasEnded(leader)) {
                stand(division, leader, header);
            }
        } catch (IOException e) {
            log.debug("cannot start an early election", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean follows(RaftServer.Division division, RaftPeerId leader) {
        return division.getInfo().isFollower()
                && leader.equals(division.getInfo().getLeaderId());
    }

    private boolean hasEnded(RaftPeerId leader) throws IOException, InterruptedException {
        for (int look = 0; look < MAX_PROBES; look++) {
            if (peers.get(leader).isRefusing()) {
                return true;
            }
            Thread.sleep(PROBE_INTERVAL);
        }
        return false;
    }

    private void stand(RaftServer.Division division, RaftPeerId leader, RaftRpcRequestProto header)
            throws IOException, InterruptedException {
        List<RaftPeerId> voters = division.getRaftConf().getCurrentPeers().stream()
                .map(RaftPeer::getId)
                .filter(id -> !id.equals(leader))
                .sorted((a, b) -> a.toString().compareTo(b.toString()))
                .toList();
        int place = voters.indexOf(division.getId());
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        if (place < 0 || last == null) {
            return;
        }
        Thread.sleep(HEAD_START.multipliedBy(place));
        if (follows(division, leader)) {
            log.info("the leader's process has exited, starting an election leader={}", leader);
            // Use the request that a leader sends when it transfers leadership.
            server.startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                    .setServerRequest(header)
                    .setLeaderLastEntry(
                            TermIndexProto.newBuilder().setTerm(last.getTerm()).setIndex(last.getIndex()))
                    .build());
        }
    }
}
