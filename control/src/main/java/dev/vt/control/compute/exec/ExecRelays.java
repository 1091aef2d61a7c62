package dev.vt.control.compute.exec;

import dev.vt.api.proto.ExecFromNode;
import dev.vt.api.proto.ExecToNode;
import dev.vt.api.proto.OpenExec;
import dev.vt.api.proto.RevokeExec;
import dev.vt.api.proto.ToNode;
import dev.vt.control.transport.machineapi.ExecDialBack;
import dev.vt.control.transport.machineapi.NodeLinks;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The registry of sessions that are connected through this server. Matches each stream that an agent opens to the relay
 * that waits for it. Thread-safe.
 */
public final class ExecRelays implements ExecDialBack {
    private static final Logger log = LoggerFactory.getLogger(ExecRelays.class);

    private final NodeLinks links;
    private final Map<String, ExecRelay> relays = new ConcurrentHashMap<>();

    public ExecRelays(NodeLinks links) {
        this.links = links;
    }

    /**
     * Asks the node to open the session. Returns empty if the node is not connected to this server.
     *
     * @param received for a resumed session, the number of output bytes that the client already has
     */
    Optional<ExecRelay> open(String execId, ExecRequest request, int cols, int rows, long received) {
        return open(
                request.nodeId(),
                OpenExec.newBuilder()
                        .setExecId(execId)
                        .setInstanceId(request.instanceId())
                        .addAllArgv(request.command())
                        .setTty(request.tty())
                        .setCols(cols)
                        .setRows(rows)
                        .setStdin(request.stdin())
                        .putAllEnv(request.env())
                        .setMaxDurationS(request.maxDurationS())
                        .setIdleS(request.idleS())
                        .addAllPorts(request.ports())
                        .setResumeGraceS(request.resumeGraceS())
                        .setResume(request.resumed())
                        .setReceivedBytes(received)
                        .build());
    }

    Optional<ExecRelay> open(String nodeId, OpenExec request) {
        String execId = request.getExecId();
        ExecRelay relay = new ExecRelay(nodeId);
        ExecRelay before = relays.put(execId, relay);
        if (before != null) {
            before.close();
        }
        if (!links.send(nodeId, ToNode.newBuilder().setOpenExec(request).build())) {
            relays.remove(execId, relay);
            return Optional.empty();
        }
        return Optional.of(relay);
    }

    /** Closes and removes a relay, but not a newer one for the same session. */
    void forget(String execId, ExecRelay relay) {
        relays.remove(execId, relay);
        relay.close();
    }

    /** Ends a session that is connected through this server. The agent kills its processes. */
    void revoke(String execId) {
        ExecRelay relay = relays.get(execId);
        if (relay != null) {
            revoke(execId, relay.nodeId());
        }
    }

    /** Ends a session that any server may be relaying. This works because every agent is connected to every server. */
    void revoke(String execId, String nodeId) {
        links.send(
                nodeId,
                ToNode.newBuilder()
                        .setRevokeExec(RevokeExec.newBuilder().setExecId(execId).setEndReason("operator_revoked"))
                        .build());
    }

    @Override
    public void endAll() {
        relays.values().forEach(ExecRelay::nodeGone);
    }

    @Override
    public StreamObserver<ExecFromNode> attach(String nodeId, ServerCallStreamObserver<ExecToNode> out) {
        NodeEnd end = new NodeEnd(nodeId, out);
        // gRPC accepts these handlers only before this method returns. With a cancel handler, writing to a cancelled
        // call does not throw.
        out.setOnReadyHandler(end::ready);
        out.setOnCancelHandler(end::gone);
        out.disableAutoRequest();
        out.request(1);
        return end;
    }

    /** Whether this session is connected through this server. */
    boolean isOpen(String execId) {
        return relays.containsKey(execId);
    }

    /** Receives an agent's messages; the first one names the session. Called by the stream's thread. */
    private final class NodeEnd implements StreamObserver<ExecFromNode> {
        private final String nodeId;
        private final ServerCallStreamObserver<ExecToNode> out;
        private volatile @Nullable ExecRelay relay;

        NodeEnd(String nodeId, ServerCallStreamObserver<ExecToNode> out) {
            this.nodeId = nodeId;
            this.out = out;
        }

        @Override
        public void onNext(ExecFromNode message) {
            ExecRelay known = relay;
            if (known != null) {
                known.fromNode(message.getFrame().toByteArray());
                return;
            }
            ExecRelay wanted = relays.get(message.getExecId());
            if (wanted == null || !wanted.nodeId().equals(nodeId) || !wanted.attach(out)) {
                out.onError(Status.NOT_FOUND.withDescription("no such session").asRuntimeException());
                return;
            }
            relay = wanted;
        }

        @Override
        public void onError(Throwable error) {
            log.debug("exec stream from a node failed node={}", nodeId, error);
            gone();
        }

        @Override
        public void onCompleted() {
            gone();
        }

        void ready() {
            ExecRelay known = relay;
            if (known != null) {
                known.wake();
            }
        }

        void gone() {
            ExecRelay known = relay;
            if (known != null) {
                known.nodeGone();
            }
        }
    }
}
