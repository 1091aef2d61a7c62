package dev.vt.agent.exec;

import com.google.protobuf.ByteString;
import dev.vt.api.proto.ExecFromNode;
import dev.vt.api.proto.ExecToNode;
import dev.vt.api.proto.NodePlaneGrpc.NodePlaneBlockingV2Stub;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.io.InterruptedIOException;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC stream between a session and a server. One thread reads and any thread may write. Writes block under
 * backpressure.
 */
final class ServerCall {
    private final BlockingClientCall<ExecFromNode, ExecToNode> call;
    private boolean ended;

    private ServerCall(BlockingClientCall<ExecFromNode, ExecToNode> call) {
        this.call = call;
    }

    /** Opens the stream to the server that requested the session. */
    static ServerCall dial(NodePlaneBlockingV2Stub plane, String execId) throws IOException {
        ServerCall dialled = new ServerCall(plane.exec());
        dialled.write(ExecFromNode.newBuilder().setExecId(execId).build());
        return dialled;
    }

    /** @throws IOException if the connection to the server is lost */
    void send(byte[] frame) throws IOException {
        write(ExecFromNode.newBuilder().setFrame(ByteString.copyFrom(frame)).build());
    }

    private synchronized void write(ExecFromNode message) throws IOException {
        if (ended) {
            throw new IOException("the session's call has ended");
        }
        try {
            call.write(message);
        } catch (StatusException e) {
            throw new IOException("lost the connection to the server", e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Sends the exit frame and half-closes the stream. Idempotent. */
    synchronized void exit(byte[] frame) throws IOException {
        if (!ended) {
            send(frame);
            ended = true;
            call.halfClose();
        }
    }

    /**
     * Returns the server's next frame, or null once it has closed the session.
     *
     * @throws IOException if the connection is lost
     */
    byte @Nullable [] read() throws IOException {
        try {
            ExecToNode message = call.read();
            return message == null ? null : message.getFrame().toByteArray();
        } catch (StatusException e) {
            throw new IOException("lost the connection to the server", e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Cancels the stream, discarding frames in flight. */
    void cancel() {
        call.cancel("the session was resumed on another call", null);
    }

    private static InterruptedIOException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        InterruptedIOException io = new InterruptedIOException("interrupted");
        io.initCause(e);
        return io;
    }
}
