package dev.vt.control.transport.machineapi;

import dev.vt.api.proto.TransferPiece;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Relays the data of a migration between its two nodes, at the pace of the slower one. Only chunks in transit are
 * buffered. Each stream's own virtual thread forwards what that stream receives. Thread-safe.
 */
final class MigrationRelay {
    private static final Duration FIRST_MESSAGE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(30);
    /** A receiver may have to write a lot to disk before it reads again. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(2);

    /** The streams that wait for their peer, by operation id. */
    private final Map<String, Meeting> meetings = new ConcurrentHashMap<>();

    private final BiPredicate<String, String> parties;

    private record Meeting(
            String nodeId,
            DuplexStream<TransferPiece, TransferPiece> first,
            CompletableFuture<DuplexStream<TransferPiece, TransferPiece>> second) {}

    /** @param parties tests whether a node currently takes part in an operation */
    MigrationRelay(BiPredicate<String, String> parties) {
        this.parties = parties;
    }

    /** Serves the {@code Transfer} RPC. */
    StreamObserver<TransferPiece> attach(String nodeId, StreamObserver<TransferPiece> out) {
        return DuplexStream.open("transfer-" + nodeId, out, stream -> {
            try {
                carry(nodeId, stream);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void carry(String nodeId, DuplexStream<TransferPiece, TransferPiece> stream) throws InterruptedException {
        TransferPiece first = stream.receive(FIRST_MESSAGE_TIMEOUT);
        if (first == null || !first.hasOperationId() || !parties.test(nodeId, first.getOperationId())) {
            stream.fail(Status.PERMISSION_DENIED.withDescription(
                    "forbidden: this node does not take part in the operation"));
            return;
        }
        DuplexStream<TransferPiece, TransferPiece> other = meet(nodeId, first.getOperationId(), stream);
        if (other == null) {
            stream.fail(Status.UNAVAILABLE.withDescription("unavailable: the other node did not connect"));
            return;
        }
        while (stream.isOpen()) {
            TransferPiece piece = stream.receive(STALL_TIMEOUT);
            if (piece != null && !(other.awaitReady(STALL_TIMEOUT) && other.send(piece))) {
                stream.fail(Status.UNAVAILABLE.withDescription("unavailable: the other node disconnected"));
                return;
            }
        }
        other.finish();
    }

    /** Returns the other node's stream, or null if it does not connect in time. */
    private @Nullable DuplexStream<TransferPiece, TransferPiece> meet(
            String nodeId, String operationId, DuplexStream<TransferPiece, TransferPiece> stream)
            throws InterruptedException {
        Meeting own = new Meeting(nodeId, stream, new CompletableFuture<>());
        Meeting waiting = meetings.putIfAbsent(operationId, own);
        if (waiting != null && !waiting.nodeId().equals(nodeId)) {
            meetings.remove(operationId, waiting);
            return waiting.second().complete(stream) ? waiting.first() : null;
        }
        if (waiting != null) {
            // The same node has reconnected, so its first stream is dead or has stopped waiting.
            meetings.put(operationId, own);
        }
        try {
            return own.second().get(PEER_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return own.second().cancel(false) ? null : own.second().getNow(null);
        } finally {
            meetings.remove(operationId, own);
        }
    }
}
