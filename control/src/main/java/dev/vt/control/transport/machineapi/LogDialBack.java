package dev.vt.control.transport.machineapi;

import dev.vt.api.proto.LogsFromNode;
import dev.vt.api.proto.LogsToNode;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/** Accepts the stream that an agent opens for a requested log query. */
public interface LogDialBack {
    /** @param nodeId from the verified certificate */
    StreamObserver<LogsFromNode> attach(String nodeId, ServerCallStreamObserver<LogsToNode> out);
}
