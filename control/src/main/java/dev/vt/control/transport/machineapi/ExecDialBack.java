package dev.vt.control.transport.machineapi;

import dev.vt.api.proto.ExecFromNode;
import dev.vt.api.proto.ExecToNode;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/** Accepts the stream that an agent opens for a requested exec session. */
public interface ExecDialBack {
    /** @param nodeId from the verified certificate */
    StreamObserver<ExecFromNode> attach(String nodeId, ServerCallStreamObserver<ExecToNode> out);

    /**
     * Ends all sessions through this server because its state has diverged. Clients see the same error as for a lost
     * node.
     */
    void endAll();
}
