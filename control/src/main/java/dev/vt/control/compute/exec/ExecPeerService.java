package dev.vt.control.compute.exec;

import com.google.protobuf.ByteString;
import dev.vt.api.proto.ExecConnectRequest;
import dev.vt.api.proto.ExecConnectResponse;
import dev.vt.api.proto.ExecEndRequest;
import dev.vt.api.proto.ExecEndResponse;
import dev.vt.api.proto.ExecPlaneGrpc;
import dev.vt.api.proto.ExecRelayedRequest;
import dev.vt.api.proto.ExecRelayedResponse;
import dev.vt.control.transport.machineapi.GrpcProblems;
import dev.vt.control.transport.machineapi.PeerAuthenticator;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import io.grpc.stub.StreamObserver;
import java.util.function.Predicate;

/**
 * The gRPC service between servers. A relaying server asks the leader to connect and end sessions, and the leader asks
 * which sessions a server still relays.
 */
final class ExecPeerService extends ExecPlaneGrpc.ExecPlaneImplBase {
    static final int MAX_SESSIONS_PER_QUERY = 100;

    private final ExecSessions sessions;
    private final Predicate<String> relayed;

    /** @param relayed whether a session is connected through this server */
    ExecPeerService(ExecSessions sessions, Predicate<String> relayed) {
        this.sessions = sessions;
        this.relayed = relayed;
    }

    @Override
    public void connect(ExecConnectRequest request, StreamObserver<ExecConnectResponse> out) {
        switch (sessions.redeem(
                request.getExecId(), request.getTokenSha256(), request.getSourceNet(), PeerAuthenticator.currentId())) {
            case ExecConnection.Granted(ExecRequest granted) ->
                answer(
                        out,
                        ExecConnectResponse.newBuilder()
                                .setRequestJson(ByteString.copyFrom(Json.bytes(granted)))
                                .build());
            case ExecConnection.Refused() -> answer(out, ExecConnectResponse.getDefaultInstance());
            case ExecConnection.Unavailable(String code) ->
                out.onError(GrpcProblems.exception(
                        Problem.of(ErrorCode.NO_LEADER, "the connection was not stored: " + code)));
        }
    }

    @Override
    public void end(ExecEndRequest request, StreamObserver<ExecEndResponse> out) {
        ExecEnd end = new ExecEnd(
                request.hasExitCode() ? request.getExitCode() : null,
                request.getEndReason(),
                request.hasBytesIn() ? request.getBytesIn() : null,
                request.hasBytesOut() ? request.getBytesOut() : null);
        if (sessions.end(request.getExecId(), end)) {
            answer(out, ExecEndResponse.getDefaultInstance());
        } else {
            out.onError(
                    GrpcProblems.exception(Problem.of(ErrorCode.NO_LEADER, "the end of the session was not stored")));
        }
    }

    @Override
    public void relayed(ExecRelayedRequest request, StreamObserver<ExecRelayedResponse> out) {
        answer(
                out,
                ExecRelayedResponse.newBuilder()
                        .addAllExecId(request.getExecIdList().stream()
                                .limit(MAX_SESSIONS_PER_QUERY)
                                .filter(relayed)
                                .toList())
                        .build());
    }

    private static <T> void answer(StreamObserver<T> out, T message) {
        out.onNext(message);
        out.onCompleted();
    }
}
