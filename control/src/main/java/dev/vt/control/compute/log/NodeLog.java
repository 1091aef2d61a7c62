package dev.vt.control.compute.log;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.proto.LogsFromNode;
import dev.vt.api.proto.LogsToNode;
import dev.vt.kernel.Json;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One node's response to one query, as a bounded queue. The stream's thread adds records and one reader takes them.
 * Another record is requested only when one is taken, so a slow reader applies back-pressure to the node.
 */
final class NodeLog implements AutoCloseable {
    private static final int WINDOW = 256;

    /** An element of the response. */
    sealed interface Item {
        record Line(ObjectNode record) implements Item {}

        /** The end of the stored history; later records are live. */
        record Head() implements Item {}

        /** A keep-alive: the node is still searching and has found nothing for a while. */
        record KeepAlive() implements Item {}

        record End() implements Item {}
    }

    private final String nodeId;
    // WINDOW records, a head and an end: the node never sends more than was requested.
    private final BlockingQueue<Item> items = new LinkedBlockingQueue<>(WINDOW + 2);
    private @Nullable ServerCallStreamObserver<LogsToNode> out;
    private boolean closed;

    NodeLog(String nodeId) {
        this.nodeId = nodeId;
    }

    String nodeId() {
        return nodeId;
    }

    synchronized boolean attached() {
        return out != null;
    }

    /** Called once, when the node has opened its stream and named the query. */
    synchronized void attach(ServerCallStreamObserver<LogsToNode> stream) {
        out = stream;
        if (closed) {
            cancel(stream);
        } else {
            stream.request(WINDOW);
        }
    }

    /** Handles a message that follows the query id. */
    void receive(LogsFromNode message) {
        switch (message.getMessageCase()) {
            case RECORD_JSON -> {
                if (Json.parse(message.getRecordJson().toByteArray()) instanceof ObjectNode record) {
                    put(new Item.Line(record));
                }
            }
            case HEAD -> put(new Item.Head());
            case MESSAGE_NOT_SET -> put(new Item.KeepAlive());
            case QUERY_ID -> {}
        }
    }

    void ended() {
        put(new Item.End());
    }

    private void put(Item item) {
        if (!items.offer(item)) {
            // A node that sends more than was requested has violated the protocol.
            close();
            items.clear();
            items.add(new Item.End());
        }
    }

    /** The next item, or null if none came in time. */
    @Nullable
    Item next(Duration limit) throws InterruptedException {
        Item item = items.poll(Math.max(0, limit.toMillis()), TimeUnit.MILLISECONDS);
        if (item != null && !(item instanceof Item.End)) {
            synchronized (this) {
                if (out != null && !closed) {
                    out.request(1);
                }
            }
        }
        return item;
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            if (out != null) {
                cancel(out);
            }
        }
    }

    private static void cancel(StreamObserver<LogsToNode> stream) {
        stream.onNext(LogsToNode.newBuilder().setCancel(true).build());
        stream.onCompleted();
    }
}
