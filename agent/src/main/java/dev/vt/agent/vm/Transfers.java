package dev.vt.agent.vm;

import com.google.protobuf.ByteString;
import dev.vt.api.proto.NodePlaneGrpc.NodePlaneBlockingV2Stub;
import dev.vt.api.proto.TransferPiece;
import dev.vt.runtime.ByteChannelPair;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens connections to the other node of a migration, relayed by the server that requests them from both nodes.
 * Thread-safe.
 */
public final class Transfers {
    private static final Logger log = LoggerFactory.getLogger(Transfers.class);

    private final Map<String, BlockingQueue<NodePlaneBlockingV2Stub>> awaited = new ConcurrentHashMap<>();

    /**
     * Handles a server's request for a connection. Ignores it if no operation is waiting, because the transfer has
     * already started or finished.
     */
    public void onRequest(String operationId, NodePlaneBlockingV2Stub plane) {
        BlockingQueue<NodePlaneBlockingV2Stub> waiting = awaited.get(operationId);
        if (waiting != null) {
            waiting.offer(plane);
        }
    }

    /** Waits without a timeout for a server's request, then opens the connection. */
    Connection open(String operationId) throws IOException, InterruptedException {
        BlockingQueue<NodePlaneBlockingV2Stub> waiting = new ArrayBlockingQueue<>(1);
        awaited.put(operationId, waiting);
        try {
            return new Connection(waiting.take().transfer(), operationId);
        } finally {
            awaited.remove(operationId, waiting);
        }
    }

    /**
     * A connection that carries a byte stream and separate control messages. One thread may read, one may write and one
     * may receive control messages. An internal thread demultiplexes the input, a few chunks ahead.
     */
    static final class Connection implements ByteChannelPair {
        private static final int MAX_PIECE_BYTES = 256 << 10;
        private static final int READ_AHEAD = 8;

        private final BlockingClientCall<TransferPiece, TransferPiece> call;
        /** An empty element marks the end of each queue. */
        private final BlockingQueue<Optional<ByteString>> controlMessages = new ArrayBlockingQueue<>(READ_AHEAD);

        private final BlockingQueue<Optional<ByteString>> data = new ArrayBlockingQueue<>(READ_AHEAD);
        private final InputStream input = new Input();
        private final Thread reader;
        private volatile boolean lost;
        private volatile boolean closed;

        private Connection(BlockingClientCall<TransferPiece, TransferPiece> call, String operationId)
                throws IOException {
            this.call = call;
            write(TransferPiece.newBuilder().setOperationId(operationId).build());
            this.reader = Thread.ofVirtual().name("transfer/" + operationId).start(this::read);
        }

        private void read() {
            try {
                try {
                    for (TransferPiece piece = call.read(); piece != null; piece = call.read()) {
                        if (piece.hasWord()) {
                            controlMessages.put(Optional.of(piece.getWord()));
                        } else if (!piece.getData().isEmpty()) {
                            data.put(Optional.of(piece.getData()));
                        }
                    }
                } catch (StatusException e) {
                    log.info("transfer ended status={}", e.getStatus().getCode());
                }
                lost = !closed;
                controlMessages.put(Optional.empty());
                data.put(Optional.empty());
            } catch (InterruptedException e) {
                // The connection was closed.
                Thread.currentThread().interrupt();
            }
        }

        private void write(TransferPiece piece) throws IOException {
            try {
                call.write(piece);
            } catch (StatusException e) {
                lost = true;
                throw new IOException("lost the connection to the other node", e);
            } catch (InterruptedException e) {
                throw interrupted(e);
            }
        }

        /** Whether the other node or the server ended the connection. */
        boolean isLost() {
            return lost;
        }

        void sendControl(byte[] word) throws IOException {
            write(TransferPiece.newBuilder().setWord(ByteString.copyFrom(word)).build());
        }

        /** @throws IOException if no control message arrives in time */
        byte[] receiveControl(Duration limit) throws IOException, InterruptedException {
            Optional<ByteString> word = controlMessages.poll(limit.toMillis(), TimeUnit.MILLISECONDS);
            if (word == null || word.isEmpty()) {
                throw new IOException("the other node sent no control message");
            }
            return word.get().toByteArray();
        }

        private static InterruptedIOException interrupted(InterruptedException e) {
            Thread.currentThread().interrupt();
            InterruptedIOException io = new InterruptedIOException("interrupted");
            io.initCause(e);
            return io;
        }

        @Override
        public InputStream input() {
            return input;
        }

        private final class Input extends InputStream {
            private ByteString rest = ByteString.EMPTY;

            private Optional<ByteString> next() throws IOException {
                try {
                    Optional<ByteString> next = data.take();
                    if (next.isEmpty()) {
                        data.put(next); // for later reads
                    }
                    return next;
                } catch (InterruptedException e) {
                    throw interrupted(e);
                }
            }

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                if (rest.isEmpty() && length > 0) {
                    Optional<ByteString> next = next();
                    if (next.isEmpty()) {
                        return -1;
                    }
                    rest = next.get();
                }
                int taken = Math.min(length, rest.size());
                rest.substring(0, taken).copyTo(ByteBuffer.wrap(bytes, from, taken));
                rest = rest.substring(taken);
                return taken;
            }
        }

        @Override
        public OutputStream output() {
            return new OutputStream() {
                @Override
                public void write(int value) throws IOException {
                    write(new byte[] {(byte) value}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int from, int length) throws IOException {
                    for (int at = 0; at < length; at += MAX_PIECE_BYTES) {
                        int size = Math.min(MAX_PIECE_BYTES, length - at);
                        Connection.this.write(TransferPiece.newBuilder()
                                .setData(ByteString.copyFrom(bytes, from + at, size))
                                .build());
                    }
                }
            };
        }

        @Override
        public void close() {
            closed = true;
            call.cancel("transfer closed", null);
            reader.interrupt();
        }
    }
}
