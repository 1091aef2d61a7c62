package dev.vt.control.transport.machineapi;

import dev.vt.api.proto.ExecFromNode;
import dev.vt.api.proto.ExecToNode;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/** Takes the stream an agent opens for an exec session it was asked for. */
public interface ExecDialBack {
    /** @param nodeId from the verified certificate */
    StreamObserver<ExecFromNode> attach(String nodeId, ServerCallStreamObserver<ExecToNode> out);

    /** S13: no session goes on through this server; its client is told as if the node were lost. */
    void endAll();
}
