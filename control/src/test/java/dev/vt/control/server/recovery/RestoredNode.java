package dev.vt.control.server.recovery;

import static dev.vt.control.testing.TestNode.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.protobuf.ByteString;
import dev.vt.api.node.NodeHoldings;
import dev.vt.api.proto.FromNode;
import dev.vt.api.proto.Holdings;
import dev.vt.api.proto.ToNode;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestStream;
import dev.vt.kernel.Json;
import java.time.Duration;

/** An agent that reconnects to a restored server. It reports its holdings on its own thread, and obeys no plan. */
final class RestoredNode implements AutoCloseable {
    private final TestMember member;
    private final TestStream<FromNode, ToNode> link;
    private final FromNode heartbeat;
    private final Thread thread;
    private volatile NodeHoldings holdings;
    private volatile JsonNode plan = MissingNode.getInstance();
    private volatile boolean closed;

    RestoredNode(TestServer server, TestNode before, NodeHoldings holdings) {
        this(server, before, holdings, 0);
    }

    /** @param cursor that of the plan which it has applied */
    RestoredNode(TestServer server, TestNode before, NodeHoldings holdings, long cursor) {
        FromNode.Builder beat = TestMember.heartbeat().toBuilder();
        beat.getHeartbeatBuilder().setCursorEventId(cursor);
        this.heartbeat = beat.build();
        this.member = before.member().reconnected(server);
        this.holdings = holdings;
        this.link = member.link();
        link.send(FromNode.newBuilder()
                .setHello(
                        TestMember.helloMessage(member.id(), "boot").toBuilder().setReportsHoldings(true))
                .build());
        this.thread = Thread.ofVirtual().start(this::run);
    }

    void holds(NodeHoldings next) {
        holdings = next;
    }

    /** Returns a missing node until the first plan arrives. */
    JsonNode plan() {
        return plan;
    }

    private void run() {
        while (!closed) {
            ToNode message = link.poll(Duration.ofMillis(200));
            if (message == null) {
                link.send(heartbeat);
            } else if (message.hasPlan()) {
                plan = Json.parse(message.getPlan().getPlanJson().toByteArray());
            } else if (message.hasRequestHoldings()) {
                link.send(FromNode.newBuilder()
                        .setHoldings(Holdings.newBuilder().setHoldingsJson(ByteString.copyFrom(Json.bytes(holdings))))
                        .build());
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        await("the node has stopped", () -> !thread.isAlive());
        member.close();
    }
}
