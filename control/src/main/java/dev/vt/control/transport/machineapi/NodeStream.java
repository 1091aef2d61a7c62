package dev.vt.control.transport.machineapi;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.node.NodeHoldings;
import dev.vt.api.proto.FromNode;
import dev.vt.api.proto.Heartbeat;
import dev.vt.api.proto.Holdings;
import dev.vt.api.proto.InstanceStatus;
import dev.vt.api.proto.JobStatus;
import dev.vt.api.proto.Membership;
import dev.vt.api.proto.Ping;
import dev.vt.api.proto.PlanResult;
import dev.vt.api.proto.RequestHoldings;
import dev.vt.api.proto.StatusAck;
import dev.vt.api.proto.ToNode;
import dev.vt.api.proto.VmStatus;
import dev.vt.api.proto.VolumeStatus;
import dev.vt.control.fleet.liveness.AgentReport;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.transport.machineapi.Sources.StatusIntake.Taken;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import io.grpc.Status;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One agent's stream after its hello. {@link #run} reads on the stream's thread and appends each report before it reads
 * the next, so a slow event log applies backpressure to the agent. The sender writes on another thread.
 */
final class NodeStream {
    private static final Logger log = LoggerFactory.getLogger(NodeStream.class);
    private static final int MAX_OBSERVED = 256 * 1024;
    private static final int MAX_DEFERRED = 4096;
    private static final Duration POLL = Duration.ofSeconds(30);

    private final String nodeId;
    private final String hostBootId;
    private final DuplexStream<FromNode, ToNode> stream;
    private final Heartbeats heartbeats;
    private final Sources.StatusIntake reports;
    private final Sources.StorageIntake storage;
    private final Sources.VmIntake vms;
    private final Sources.Recovery recovery;
    private final AuthorityNotices notices;
    private final Clock clock;
    /**
     * The sequence numbers of the statuses that were deferred to another server, by resource id. Used only by the
     * stream's thread.
     */
    private final Map<String, Long> deferred = new HashMap<>();

    private HelloChanges helloChanges = new HelloChanges(List.of());
    private @Nullable StreamSender<ToNode> sender;
    private @Nullable Supplier<Membership> membership;
    private @Nullable Membership sentMembership;

    NodeStream(
            String nodeId,
            String hostBootId,
            DuplexStream<FromNode, ToNode> stream,
            Heartbeats heartbeats,
            Sources.StatusIntake reports,
            Sources.StorageIntake storage,
            Sources.VmIntake vms,
            Sources.Recovery recovery,
            AuthorityNotices notices,
            Clock clock) {
        this.nodeId = nodeId;
        this.hostBootId = hostBootId;
        this.stream = stream;
        this.heartbeats = heartbeats;
        this.reports = reports;
        this.storage = storage;
        this.vms = vms;
        this.recovery = recovery;
        this.notices = notices;
        this.clock = clock;
    }

    /** Must be called once, before any other method. */
    void use(StreamSender<ToNode> sender) {
        this.sender = sender;
    }

    /**
     * Appends the changes now, or else after a later heartbeat. Returns false if they ended the stream. Call it on the
     * stream's thread.
     */
    boolean record(HelloChanges changes) {
        helloChanges = changes;
        return appendHelloChanges();
    }

    private boolean appendHelloChanges() {
        Optional<Problem> refusal = helloChanges.append();
        refusal.ifPresent(problem -> end(GrpcProblems.status(problem)));
        return refusal.isEmpty();
    }

    /** Sends the membership now, and after each heartbeat if it has changed. Call it on the stream's thread. */
    void follow(Supplier<Membership> source) {
        membership = source;
        sendMembership();
    }

    private void sendMembership() {
        if (membership == null) {
            return;
        }
        try {
            Membership current = membership.get();
            if (!current.equals(sentMembership)) {
                sentMembership = current;
                sender().offer(ToNode.newBuilder().setMembership(current).build());
            }
        } catch (RuntimeException e) {
            log.warn("cannot read the membership, retrying at the next heartbeat node={}", nodeId, e);
        }
    }

    String nodeId() {
        return nodeId;
    }

    /** Returns the boot id of the host kernel, or an empty string if the agent sent none. */
    String hostBootId() {
        return hostBootId;
    }

    StreamSender<ToNode> sender() {
        if (sender == null) {
            throw new IllegalStateException("the stream has no sender yet");
        }
        return sender;
    }

    void end(Status status) {
        stream.fail(status);
        sender().stop();
    }

    /** Reads messages until the stream ends. */
    void run() throws InterruptedException {
        Thread senderThread = Thread.ofVirtual().name("plans-" + nodeId).start(sender()::run);
        try {
            while (stream.isOpen()) {
                FromNode message = stream.receive(POLL);
                if (message != null) {
                    accept(message);
                }
            }
        } finally {
            sender().stop();
            senderThread.join(Duration.ofSeconds(5));
        }
    }

    private void accept(FromNode message) {
        switch (message.getMessageCase()) {
            case HEARTBEAT -> heartbeat(message.getHeartbeat());
            case INSTANCE_STATUS -> {
                InstanceStatus status = message.getInstanceStatus();
                status(status.getInstanceId(), status.getSequence(), again -> reports.report(nodeId, status, again));
            }
            case VOLUME_STATUS -> {
                VolumeStatus status = message.getVolumeStatus();
                status(status.getVolumeId(), status.getSequence(), again -> storage.volume(nodeId, status, again));
            }
            case JOB_STATUS -> {
                JobStatus status = message.getJobStatus();
                status(status.getJobId(), status.getSequence(), again -> storage.job(nodeId, status, again));
            }
            case VM_STATUS -> {
                VmStatus status = message.getVmStatus();
                status(status.getVmId(), status.getSequence(), again -> vms.report(nodeId, status, again));
            }
            case HOLDINGS -> holdings(message.getHoldings());
            case PLAN_RESULT -> planResult(message.getPlanResult());
            case HELLO -> end(Status.INVALID_ARGUMENT.withDescription("invalid_argument: hello was sent twice"));
            case MESSAGE_NOT_SET -> log.debug("unknown message from a newer agent node={}", nodeId);
        }
    }

    private void heartbeat(Heartbeat heartbeat) {
        JsonNode observed = observed(heartbeat);
        heartbeats.heartbeat(nodeId, reportedAt(heartbeat), heartbeat.getCursorEventId(), observed);
        heartbeats
                .liveness()
                .reported(
                        nodeId,
                        new AgentReport(
                                heartbeat.getGossipPort(),
                                heartbeat.getHealthPort(),
                                heartbeat.getGossipKeyRevision(),
                                heartbeat.getRestarting()));
        if (heartbeat.getRestarting()) {
            log.info("agent announced a restart node={}", nodeId);
            sender().offer(ToNode.newBuilder()
                    .setPing(Ping.getDefaultInstance())
                    .build());
        }
        if (!appendHelloChanges()) {
            return;
        }
        sendMembership();
        recovery.reportedCursor(nodeId, heartbeat.getCursorEventId());
        if (recovery.wantsHoldings(nodeId)) {
            sender().offer(ToNode.newBuilder()
                    .setRequestHoldings(RequestHoldings.getDefaultInstance())
                    .build());
        }
        notices.due(observed)
                .ifPresent(authorities -> sender().offer(ToNode.newBuilder()
                        .setTrustedAuthorities(authorities)
                        .build()));
    }

    private void holdings(Holdings holdings) {
        try {
            recovery.received(nodeId, Json.read(holdings.getHoldingsJson().toByteArray(), NodeHoldings.class));
        } catch (IllegalArgumentException e) {
            log.warn("cannot parse the holdings of a node node={}", nodeId, e);
        }
    }

    private Instant reportedAt(Heartbeat heartbeat) {
        try {
            return Instant.parse(heartbeat.getReportedAt());
        } catch (DateTimeException e) {
            log.debug("heartbeat has no valid timestamp node={}", nodeId, e);
            return clock.instant();
        }
    }

    private JsonNode observed(Heartbeat heartbeat) {
        if (heartbeat.getObservedJson().isEmpty()) {
            return Json.object();
        }
        if (heartbeat.getObservedJson().size() > MAX_OBSERVED) {
            log.warn(
                    "heartbeat too large node={} bytes={}",
                    nodeId,
                    heartbeat.getObservedJson().size());
            return Json.object();
        }
        try {
            return Json.parse(heartbeat.getObservedJson().toByteArray());
        } catch (IllegalArgumentException e) {
            log.warn("heartbeat is not JSON node={}", nodeId);
            return Json.object();
        }
    }

    /**
     * Records a status and acknowledges it once it is durable. If it cannot be appended, closes the stream so that the
     * agent reconnects and resends it.
     *
     * @param resourceId the id of the resource
     * @param intake receives whether this server has seen the status before
     */
    private void status(String resourceId, long sequence, Function<Boolean, Taken> intake) {
        heartbeats.heard(nodeId);
        boolean again = Objects.equals(deferred.remove(resourceId), sequence);
        Taken taken;
        try {
            taken = recovery.withholds(nodeId) ? Taken.LATER : intake.apply(again);
        } catch (RuntimeException e) {
            log.error("cannot record a status node={} about={}", nodeId, resourceId, e);
            taken = Taken.FAILED;
        }
        switch (taken) {
            case YES ->
                sender().offer(ToNode.newBuilder()
                        .setStatusAck(StatusAck.newBuilder().setSequence(sequence))
                        .build());
            case LATER -> defer(resourceId, sequence);
            case FAILED -> end(Status.UNAVAILABLE.withDescription("unavailable: the status could not be recorded"));
        }
    }

    private void defer(String resourceId, long sequence) {
        if (deferred.size() >= MAX_DEFERRED) {
            deferred.clear();
        }
        deferred.put(resourceId, sequence);
    }

    private void planResult(PlanResult result) {
        heartbeats.heard(nodeId);
        if (result.getRefusedReason().isEmpty()) {
            log.debug("plan applied node={} plan={} cursor={}", nodeId, result.getPlanId(), result.getCursorEventId());
        } else {
            log.warn("plan refused node={} plan={} reason={}", nodeId, result.getPlanId(), result.getRefusedReason());
        }
    }
}
