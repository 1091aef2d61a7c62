package dev.vt.control.transport.machineapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.PlannedPools;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.proto.FromNode;
import dev.vt.api.proto.Membership;
import dev.vt.api.proto.NodeHello;
import dev.vt.api.proto.Plan;
import dev.vt.api.proto.ToNode;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Inventories;
import dev.vt.control.fleet.node.NodeEvent;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Json;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The long-lived streams of agents, one per node. Thread-safe. */
final class NodeStreams implements NodeLinks {
    private static final Logger log = LoggerFactory.getLogger(NodeStreams.class);
    private static final Duration HELLO_LIMIT = Duration.ofSeconds(10);
    /** A stream with a different boot id is considered dead after this much silence. */
    private static final Duration DUPLICATE_SILENCE = Duration.ofSeconds(15);

    /** One event can change the plans of all nodes. Building them concurrently would leave no database connection for the API. */
    private static final int MAX_CONCURRENT_PLANS = 2;

    private static final String VM_OPERATION_ENDED = "vm.operation_ended";

    private final StateReader state;
    private final Clusters clusters;
    private final Nodes nodes;
    private final Heartbeats heartbeats;
    private final Function<String, Membership> membership;
    private final Sources.Assignments assignments;
    private final Sources.Networks networks;
    private final Sources.StatusIntake reports;
    private final Sources.Storage storage;
    private final Sources.StorageIntake storageReports;
    private final Sources.StandaloneVms vms;
    private final Sources.VmIntake vmReports;
    private final Sources.Recovery recovery;
    private final AuthorityNotices notices;
    private final Clock clock;
    private final IdSource ids;
    private final Map<String, NodeStream> streams = new ConcurrentHashMap<>();
    private final Semaphore planBuilders = new Semaphore(MAX_CONCURRENT_PLANS, true);

    NodeStreams(
            StateReader state,
            Clusters clusters,
            Nodes nodes,
            Heartbeats heartbeats,
            Function<String, Membership> membership,
            Sources.Assignments assignments,
            Sources.Networks networks,
            Sources.StatusIntake reports,
            Sources.Storage storage,
            Sources.StorageIntake storageReports,
            Sources.StandaloneVms vms,
            Sources.VmIntake vmReports,
            Sources.Recovery recovery,
            AuthorityNotices notices,
            Clock clock,
            IdSource ids) {
        this.state = state;
        this.clusters = clusters;
        this.nodes = nodes;
        this.heartbeats = heartbeats;
        this.membership = membership;
        this.assignments = assignments;
        this.networks = networks;
        this.reports = reports;
        this.storage = storage;
        this.storageReports = storageReports;
        this.vms = vms;
        this.vmReports = vmReports;
        this.recovery = recovery;
        this.notices = notices;
        this.clock = clock;
        this.ids = ids;
    }

    @Override
    public boolean isConnected(String nodeId) {
        return streams.containsKey(nodeId);
    }

    @Override
    public boolean send(String nodeId, ToNode message) {
        NodeStream stream = streams.get(nodeId);
        return stream != null && stream.sender().offer(message);
    }

    /** Serves the {@code Link} RPC. */
    StreamObserver<FromNode> link(String nodeId, StreamObserver<ToNode> responses) {
        return DuplexStream.open("link-" + nodeId, responses, stream -> serve(nodeId, stream));
    }

    /** Updates or closes the streams that an event affects. Called by {@link LogTail}. */
    void onEvent(StoredEvent event) {
        switch (event.type()) {
            case "instance.allocated" -> due(event.payload().path("node_id").asText());
            case "instance.status_changed" -> due(event.actor().id());
            case "env.updated", "env.log_redaction_set", "secret_bundle.version_set" ->
                streams.values().forEach(stream -> stream.sender().snapshotDue());
            case NodeEvent.STATE_CHANGED -> {
                if (event.payload().path("state").asText().equals("revoked")) {
                    end(event.aggregate().id(), "forbidden: the node is revoked");
                }
            }
            case NodeEvent.DELETED -> end(event.aggregate().id(), "forbidden: the node was deleted");
            default -> onStorageEvent(event);
        }
        Sources.Networks.AffectedNodes affected = networks.affected(event);
        if (affected.all()) {
            streams.values().forEach(stream -> stream.sender().snapshotDue());
        } else {
            affected.nodeIds().forEach(this::due);
        }
    }

    /** May wake more streams than necessary, because unchanged plans are not sent. */
    private void onStorageEvent(StoredEvent event) {
        if (event.type().equals(VM_OPERATION_ENDED)) {
            // The VM may have migrated, and stays paused on both nodes until they learn the outcome.
            streams.values().forEach(stream -> stream.sender().snapshotNow());
            return;
        }
        switch (event.aggregate().type()) {
            case "recovery",
                    "orphan",
                    "volume",
                    "snapshot",
                    "backup",
                    "restore",
                    "vm",
                    "vm_backup",
                    "disk",
                    "pool_settings" -> {
                if (event.actor().type().equals("node")) {
                    due(event.actor().id());
                } else {
                    streams.values().forEach(stream -> stream.sender().snapshotDue());
                }
            }
            default -> {}
        }
    }

    private void end(String nodeId, String why) {
        NodeStream stream = streams.get(nodeId);
        if (stream != null) {
            stream.end(Status.PERMISSION_DENIED.withDescription(why));
        }
    }

    private void due(String nodeId) {
        NodeStream stream = streams.get(nodeId);
        if (stream != null) {
            stream.sender().snapshotDue();
        }
    }

    private void serve(String nodeId, DuplexStream<FromNode, ToNode> stream) {
        try {
            FromNode first = stream.receive(HELLO_LIMIT);
            if (first == null || !first.hasHello()) {
                stream.fail(
                        Status.INVALID_ARGUMENT.withDescription("invalid_argument: the first message must be hello"));
                return;
            }
            NodeHello hello = first.getHello();
            if (!hello.getNodeId().equals(nodeId)) {
                stream.fail(
                        Status.PERMISSION_DENIED.withDescription("forbidden: the certificate belongs to another node"));
                return;
            }
            NodeStream link = new NodeStream(
                    nodeId,
                    hello.getHostBootId(),
                    stream,
                    heartbeats,
                    reports,
                    storageReports,
                    vmReports,
                    recovery,
                    notices,
                    clock);
            link.use(new StreamSender<>("link-" + nodeId, stream, new PlanSnapshots(nodeId, hello.getCursorEventId())));
            if (!register(link)) {
                stream.fail(Status.ALREADY_EXISTS.withDescription(
                        "node_duplicate: another machine is connected with this certificate"));
                return;
            }
            try {
                if (greet(hello, link)) {
                    log.info(
                            "node connected node={} version={} cursor={}",
                            nodeId,
                            hello.getAgentVersion(),
                            hello.getCursorEventId());
                    if (hello.getTakesMembership()) {
                        link.follow(() -> membership.apply(nodeId));
                    }
                    link.run();
                }
            } finally {
                streams.remove(nodeId, link);
                link.sender().stop();
                log.info("node disconnected node={}", nodeId);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Registers the stream and closes any older one, which is normally a dead connection. Returns false if another live
     * machine uses the same certificate.
     */
    private synchronized boolean register(NodeStream link) {
        NodeStream before = streams.get(link.nodeId());
        if (before != null) {
            boolean otherMachine = !before.hostBootId().isEmpty()
                    && !link.hostBootId().isEmpty()
                    && !before.hostBootId().equals(link.hostBootId());
            boolean alive = heartbeats
                    .last(link.nodeId())
                    .map(last -> Duration.between(last.at(), clock.instant()).compareTo(DUPLICATE_SILENCE) < 0)
                    .orElse(false);
            if (otherMachine && alive) {
                log.warn("two machines use one certificate, refusing the newer node={}", link.nodeId());
                return false;
            }
            before.end(Status.ABORTED.withDescription("replaced by a newer stream"));
        }
        streams.put(link.nodeId(), link);
        return true;
    }

    /**
     * Confirms the enrollment and records the node's inventory and version. Returns false if the stream was refused.
     */
    private boolean greet(NodeHello hello, NodeStream link) {
        String nodeId = hello.getNodeId();
        heartbeats.heartbeat(nodeId, clock.instant(), hello.getCursorEventId(), Json.object());
        if (!hello.getReportsHoldings()) {
            recovery.cannotReport(nodeId);
        }
        if (hello.getCursorEventId() > state.head()) {
            log.warn(
                    "node's plan cursor is ahead of this server's event log node={} cursor={}",
                    nodeId,
                    hello.getCursorEventId());
        }
        ObjectNode inventory;
        try {
            inventory = Inventories.parse(hello.getInventoryJson().toByteArray());
        } catch (IllegalArgumentException e) {
            link.end(Status.INVALID_ARGUMENT.withDescription("invalid_argument: inventory_json is not an inventory"));
            return false;
        }
        return link.record(new HelloChanges(List.of(
                () -> nodes.confirm(nodeId), () -> nodes.describe(nodeId, inventory, hello.getAgentVersion()))));
    }

    /** Closes all streams at shutdown. Agents then reconnect. */
    void closeAll() {
        streams.values().forEach(stream -> stream.end(Status.UNAVAILABLE.withDescription("the server is stopping")));
    }

    /** An instance that the log stops stays in the plan until it has stopped. One that is merely missing confirms nothing. */
    private static boolean ordersMassStop(List<NodePlan.Assignment> instances) {
        return instances.stream()
                        .filter(instance -> instance.desiredState() != NodePlan.DesiredState.RUNNING)
                        .count()
                > NodePlan.MAX_UNCONFIRMED_STOPS;
    }

    /** Builds the plans of one stream. Used only by its sender's thread. */
    private final class PlanSnapshots implements Supplier<Optional<ToNode>> {
        private final String nodeId;
        private final SentPlans<Content> sent;

        /** A plan without its id and timestamp. */
        private record Content(
                PlanOverrides overrides,
                List<NodePlan.Assignment> instances,
                Sources.Storage.Planned storage,
                List<PlannedVm> vms,
                @Nullable NodeNetwork network,
                Map<String, Integer> logDays,
                List<String> unredactedLogs,
                List<NodePlan.LogForwarder> logForwarders,
                @Nullable String kernelBundle,
                long sleepPoolBytes) {}

        PlanSnapshots(String nodeId, long nodeCursor) {
            this.nodeId = nodeId;
            this.sent = new SentPlans<>(nodeCursor);
        }

        @Override
        public Optional<ToNode> get() {
            // Each stream waits here at most once, and a build is bounded by the timeouts of the database.
            planBuilders.acquireUninterruptibly();
            try {
                return build();
            } finally {
                planBuilders.release();
            }
        }

        private Optional<ToNode> build() {
            // Read before the views: the plan may be newer than its cursor, but never older.
            long cursor = state.head();
            // Read before the rest: an instance that is adopted meanwhile must be in one of the two.
            Optional<PlanOverrides> overrides = recovery.overrides(nodeId);
            if (overrides.isEmpty()) {
                return Optional.empty();
            }
            Content now = new Content(
                    overrides.get(),
                    assignments.of(nodeId),
                    storage.of(nodeId),
                    vms.of(nodeId),
                    networks.of(nodeId).orElse(null),
                    assignments.logDays(),
                    assignments.unredactedLogs(),
                    assignments.logForwarders(),
                    assignments.kernelBundle().orElse(null),
                    assignments.sleepPoolBytes(nodeId));
            if (!sent.offer(now, cursor, state.head())) {
                return Optional.empty();
            }
            NodePlan plan = new NodePlan(
                    "v1",
                    clusters.require().id(),
                    nodeId,
                    ids.next("plan"),
                    cursor,
                    clock.instant().toString(),
                    now.instances(),
                    ordersMassStop(now.instances()),
                    now.storage().volumes(),
                    now.storage().jobs(),
                    now.storage().pools().equals(PlannedPools.NONE)
                            ? null
                            : now.storage().pools(),
                    now.vms(),
                    now.network(),
                    now.logDays(),
                    now.unredactedLogs(),
                    now.logForwarders(),
                    now.kernelBundle(),
                    now.sleepPoolBytes());
            log.debug(
                    "plan sent node={} plan={} cursor={} instances={}",
                    nodeId,
                    plan.planId(),
                    cursor,
                    now.instances().size());
            return Optional.of(ToNode.newBuilder()
                    .setPlan(Plan.newBuilder()
                            .setPlanJson(ByteString.copyFrom(now.overrides().apply(plan))))
                    .build());
        }
    }
}
