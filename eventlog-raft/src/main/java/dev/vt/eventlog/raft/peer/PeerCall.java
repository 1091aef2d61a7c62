package dev.vt.eventlog.raft.peer;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** The types of calls between servers. */
enum PeerCall {
    APPEND(1) {
        @Override
        CompletableFuture<? extends MessageLite> on(RaftServer server, ByteString request) throws IOException {
            return server.appendEntriesAsync(AppendEntriesRequestProto.parseFrom(request));
        }
    },
    VOTE(2) {
        @Override
        CompletableFuture<? extends MessageLite> on(RaftServer server, ByteString request) throws IOException {
            return CompletableFuture.completedFuture(
                    ObserverVotes.vote(server, RequestVoteRequestProto.parseFrom(request)));
        }
    },
    READ_INDEX(3) {
        @Override
        CompletableFuture<? extends MessageLite> on(RaftServer server, ByteString request) throws IOException {
            return server.readIndexAsync(ReadIndexRequestProto.parseFrom(request));
        }
    },
    START_ELECTION(4) {
        @Override
        CompletableFuture<? extends MessageLite> on(RaftServer server, ByteString request) throws IOException {
            return CompletableFuture.completedFuture(
                    server.startLeaderElection(StartLeaderElectionRequestProto.parseFrom(request)));
        }
    },
    SNAPSHOT(5) {
        @Override
        CompletableFuture<? extends MessageLite> on(RaftServer server, ByteString request) throws IOException {
            return CompletableFuture.completedFuture(
                    server.installSnapshot(InstallSnapshotRequestProto.parseFrom(request)));
        }
    };

    private final byte code;

    PeerCall(int code) {
        this.code = (byte) code;
    }

    /** @throws IOException if the code is unknown to this version */
    static PeerCall of(byte code) throws IOException {
        for (PeerCall call : values()) {
            if (call.code == code) {
                return call;
            }
        }
        throw new IOException("unknown call type " + code);
    }

    /** Returns the wire code, which must never change. */
    byte code() {
        return code;
    }

    /**
     * Executes the call on this server.
     *
     * @throws IOException if the request is malformed or refused
     */
    abstract CompletableFuture<? extends MessageLite> on(RaftServer server, ByteString request) throws IOException;
}
