package dev.vt.agent.link;

import dev.vt.agent.actor.Mailbox;
import dev.vt.agent.actor.Timeline;
import dev.vt.api.proto.FromNode;
import dev.vt.api.proto.Heartbeat;
import dev.vt.api.proto.Holdings;
import dev.vt.api.proto.Membership;
import dev.vt.api.proto.NodeHello;
import dev.vt.api.proto.NodePlaneGrpc;
import dev.vt.api.proto.NodePlaneGrpc.NodePlaneBlockingV2Stub;
import dev.vt.api.proto.PlanResult;
import dev.vt.api.proto.StatusAck;
import dev.vt.api.proto.ToNode;
import dev.vt.identity.ServerAddress;
import io.grpc.ManagedChannel;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gRPC stream to one server. The actor's virtual thread writes the hello, statuses, heartbeats and plan results; a
 * second thread reads. When the stream ends, the link reconnects with a backoff of 0.2 s to 5 s and never gives up.
 */
public final class Link {
    private static final Logger log = LoggerFactory.getLogger(Link.class);
    private static final Duration DEFAULT_HEARTBEAT = Duration.ofSeconds(5);
    private static final Duration RESEND = Duration.ofSeconds(5);
    private static final Duration FIRST_RETRY = Duration.ofMillis(200);
    private static final Duration MAX_RETRY = Duration.ofSeconds(5);

    private final ServerAddress server;
    private final ManagedChannel channel;
    private final NodePlaneBlockingV2Stub plane;
    private final Node node;
    private final StatusOutbox outbox;
    private final Timeline timeline;
    private final Mailbox<Wake> mailbox;
    private final AtomicBoolean connected = new AtomicBoolean();
    private final CountDownLatch pinged = new CountDownLatch(1);
    private final Runnable onReport;
    private volatile Runnable onPlan = () -> {};
    private volatile @Nullable Membership membership;
    private volatile boolean anonymous;

    /**
     * The node as a link sees it: supplies the hello and heartbeats, and handles server requests. Called on the link's
     * threads.
     */
    public interface Node {
        NodeHello hello();

        Heartbeat heartbeat();

        Holdings holdings();

        /** @param reply called once the plan has been processed */
        void plan(byte[] json, Consumer<PlanResult> reply);

        /** Handles any request other than a plan or an acknowledgement. Must not block. */
        void onRequest(ToNode request, NodePlaneBlockingV2Stub plane);
    }

    private sealed interface Wake {
        record Reported() implements Wake {}

        record HeartbeatDue() implements Wake {}

        record HoldingsRequested() implements Wake {}

        record Result(PlanResult result) implements Wake {}

        record Ended(BlockingClientCall<FromNode, ToNode> call) implements Wake {}
    }

    /** @param channel the channel to the server; the link takes ownership */
    public Link(ServerAddress server, ManagedChannel channel, Node node, StatusOutbox outbox, Timeline timeline) {
        this.server = server;
        this.channel = channel;
        this.plane = NodePlaneGrpc.newBlockingV2Stub(channel);
        this.node = node;
        this.outbox = outbox;
        this.timeline = timeline;
        this.mailbox = new Mailbox<>(256, timeline);
        this.onReport = () -> mailbox.replace(Wake.Reported.class::isInstance, new Wake.Reported());
        outbox.onReport(onReport);
    }

    public NodePlaneBlockingV2Stub plane() {
        return plane;
    }

    public boolean isConnected() {
        return connected.get();
    }

    /** Returns the last membership that the server sent, which includes its id. */
    Optional<Membership> membership() {
        return Optional.ofNullable(membership);
    }

    /** Whether the server has sent a plan but no membership. */
    boolean isAnonymous() {
        return anonymous;
    }

    /** @param listener runs before each plan is handled */
    void onPlan(Runnable listener) {
        onPlan = listener;
    }

    void sendHeartbeat() {
        mailbox.replace(Wake.HeartbeatDue.class::isInstance, new Wake.HeartbeatDue());
    }

    /** Waits for the ping with which the server confirms an announced restart. */
    boolean awaitPing(Duration timeout) throws InterruptedException {
        return pinged.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    private Duration heartbeatInterval() {
        return membership()
                .map(Membership::getHeartbeatSeconds)
                .filter(seconds -> seconds > 0)
                .map(Duration::ofSeconds)
                .orElse(DEFAULT_HEARTBEAT);
    }

    /** The actor's main loop. */
    public void run() throws InterruptedException {
        Duration retry = FIRST_RETRY;
        try {
            while (!mailbox.isFinished()) {
                // Use only our backoff: gRPC's grows to two minutes, which would delay reconnecting.
                channel.resetConnectBackoff();
                try {
                    if (session()) {
                        retry = FIRST_RETRY;
                    }
                } catch (StatusException e) {
                    log.warn(
                            "link ended server={} status={} detail={}",
                            server,
                            e.getStatus().getCode(),
                            e.getStatus().getDescription());
                }
                connected.set(false);
                pause(retry);
                retry = longer(retry);
            }
        } finally {
            channel.shutdownNow();
        }
    }

    public void close() {
        outbox.removeListener(onReport);
        mailbox.close();
    }

    /** @return whether the server sent any message */
    private boolean session() throws StatusException, InterruptedException {
        BlockingClientCall<FromNode, ToNode> call = plane.link();
        AtomicBoolean received = new AtomicBoolean();
        try {
            call.write(FromNode.newBuilder().setHello(node.hello()).build());
            Thread.ofVirtual().name("link-read/" + server).start(() -> read(call, received));
            Map<Long, Instant> resendAt = Map.of();
            Instant nextHeartbeat = timeline.instant();
            while (true) {
                Instant now = timeline.instant();
                resendAt = sendStatuses(call, resendAt, now);
                if (!now.isBefore(nextHeartbeat)) {
                    call.write(
                            FromNode.newBuilder().setHeartbeat(node.heartbeat()).build());
                    nextHeartbeat = now.plus(heartbeatInterval());
                }
                Optional<Wake> wake = mailbox.take(
                        resendAt.values().stream().reduce(nextHeartbeat, BinaryOperator.minBy(Instant::compareTo)));
                if (wake.isEmpty()) {
                    if (mailbox.isFinished()) {
                        call.halfClose();
                        return true;
                    }
                    continue;
                }
                switch (wake.get()) {
                    case Wake.Reported() -> {}
                    case Wake.HeartbeatDue() -> nextHeartbeat = now;
                    case Wake.HoldingsRequested() ->
                        call.write(FromNode.newBuilder()
                                .setHoldings(node.holdings())
                                .build());
                    case Wake.Result(PlanResult result) ->
                        call.write(FromNode.newBuilder().setPlanResult(result).build());
                    case Wake.Ended(var ended) -> {
                        if (ended == call) {
                            return received.get();
                        }
                    }
                }
            }
        } finally {
            call.cancel("link closed", null);
        }
    }

    /**
     * Sends the new statuses, and again those that have waited for {@link #RESEND}. A follower takes a repeated status
     * as a sign that the leader is out of reach, so each status has its own time.
     *
     * @return when to send each pending status again, by sequence number
     */
    private Map<Long, Instant> sendStatuses(
            BlockingClientCall<FromNode, ToNode> call, Map<Long, Instant> resendAt, Instant now)
            throws StatusException, InterruptedException {
        Map<Long, Instant> next = new HashMap<>();
        for (StatusOutbox.Waiting status : outbox.pending()) {
            Instant due = resendAt.get(status.sequence());
            if (due != null && now.isBefore(due)) {
                next.put(status.sequence(), due);
            } else if (due == null || outbox.repeat(status.sequence())) {
                call.write(status.message());
                next.put(status.sequence(), now.plus(RESEND));
            }
        }
        return next;
    }

    private void read(BlockingClientCall<FromNode, ToNode> call, AtomicBoolean received) {
        try {
            for (ToNode message = call.read(); message != null; message = call.read()) {
                if (!received.getAndSet(true)) {
                    connected.set(true);
                    log.info("link up server={}", server);
                }
                dispatch(message);
            }
            log.info("link closed by server server={}", server);
        } catch (StatusException e) {
            log.warn(
                    "link lost server={} status={} detail={}",
                    server,
                    e.getStatus().getCode(),
                    e.getStatus().getDescription());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            mailbox.replace(Wake.Ended.class::isInstance, new Wake.Ended(call));
        }
    }

    private void dispatch(ToNode message) {
        switch (message.getMessageCase()) {
            case PLAN -> {
                anonymous = membership == null;
                onPlan.run();
                node.plan(
                        message.getPlan().getPlanJson().toByteArray(),
                        result -> mailbox.replace(Wake.Result.class::isInstance, new Wake.Result(result)));
            }
            case MEMBERSHIP -> {
                Duration interval = heartbeatInterval();
                membership = message.getMembership();
                anonymous = false;
                if (!interval.equals(heartbeatInterval())) {
                    sendHeartbeat();
                }
                node.onRequest(message, plane);
            }
            case STATUS_ACK -> {
                StatusAck ack = message.getStatusAck();
                outbox.acknowledge(ack.getSequence());
            }
            case OPEN_EXEC, OPEN_LOGS, REVOKE_EXEC, OPEN_TRANSFER, TRUSTED_AUTHORITIES ->
                node.onRequest(message, plane);
            case PING -> pinged.countDown();
            case REQUEST_HOLDINGS ->
                mailbox.replace(Wake.HoldingsRequested.class::isInstance, new Wake.HoldingsRequested());
            case MESSAGE_NOT_SET -> log.warn("ignoring unknown message from a newer server server={}", server);
        }
    }

    /** Increases the backoff by half, so that the reconnect takes at most a third of the outage. */
    private static Duration longer(Duration retry) {
        Duration next = retry.multipliedBy(3).dividedBy(2);
        return next.compareTo(MAX_RETRY) < 0 ? next : MAX_RETRY;
    }

    private void pause(Duration delay) throws InterruptedException {
        Instant until = timeline.instant().plus(delay);
        while (!mailbox.isFinished() && timeline.instant().isBefore(until)) {
            // Discard messages for the closed stream. Statuses remain in the outbox.
            mailbox.take(until);
        }
    }
}
