package dev.vt.control.transport.machineapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.vt.api.edge.EdgeCertificates;
import dev.vt.api.edge.EdgeTable;
import dev.vt.api.edge.EdgeTableChange;
import dev.vt.api.proto.EdgeApplied;
import dev.vt.api.proto.EdgeHeartbeat;
import dev.vt.api.proto.EdgeHello;
import dev.vt.api.proto.FromEdge;
import dev.vt.api.proto.RouteStatus;
import dev.vt.api.proto.ServerList;
import dev.vt.api.proto.ToEdge;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.crypto.masterkey.MasterKeyUnavailableException;
import dev.vt.control.fleet.edge.Edge;
import dev.vt.control.fleet.edge.EdgePresence;
import dev.vt.control.fleet.edge.Edges;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The streams to edges. Each carries the full routing table first and then its changes, plus certificates if the edge
 * serves HTTP. Thread-safe.
 */
final class EdgeStreams {
    private static final Logger log = LoggerFactory.getLogger(EdgeStreams.class);
    private static final Duration HELLO_LIMIT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofSeconds(30);
    private static final int MAX_OBSERVED = 256 * 1024;
    private static final Set<String> ROUTE_STATUSES = Set.of("bound", "failed");

    private record EdgeStream(
            DuplexStream<FromEdge, ToEdge> stream, StreamSender<ToEdge> sender, EdgeFailover failover) {
        void end(Status status) {
            stream.fail(status);
            sender.stop();
        }
    }

    private final StateReader state;
    private final Clusters clusters;
    private final Edges edges;
    private final EdgePresence presence;
    private final Sources.RouteBackends routes;
    private final Sources.Certificates certificates;
    private final Supplier<ServerList> servers;
    private final BooleanSupplier hasLeader;
    private final AuthorityNotices notices;
    private final Map<String, EdgeStream> streams = new ConcurrentHashMap<>();

    EdgeStreams(
            StateReader state,
            Clusters clusters,
            Edges edges,
            EdgePresence presence,
            Sources.RouteBackends routes,
            Sources.Certificates certificates,
            Supplier<ServerList> servers,
            BooleanSupplier hasLeader,
            AuthorityNotices notices) {
        this.hasLeader = hasLeader;
        this.servers = servers;
        this.notices = notices;
        this.state = state;
        this.clusters = clusters;
        this.edges = edges;
        this.presence = presence;
        this.routes = routes;
        this.certificates = certificates;
    }

    /** Serves the {@code Follow} RPC. */
    StreamObserver<FromEdge> follow(String edgeId, StreamObserver<ToEdge> responses) {
        return DuplexStream.open("edge-" + edgeId, responses, stream -> serve(edgeId, stream));
    }

    /** Updates or closes the streams that an event affects. Called by {@link LogTail}. */
    void onEvent(StoredEvent event) {
        String type = event.type();
        if (type.startsWith("route.")
                || type.startsWith("certificate.")
                || type.startsWith("instance.")
                || type.startsWith("vm.")
                || type.startsWith("config.")
                || type.startsWith("env.ipv4_")
                || type.equals("node.region_set")
                || type.equals("edge.region_set")) {
            streams.values().forEach(stream -> stream.sender().snapshotDue());
        } else if (type.equals("edge.state_changed")) {
            EdgeStream stream = streams.get(event.aggregate().id());
            if (stream != null) {
                if (event.payload().path("state").asText().equals("revoked")) {
                    stream.end(Status.PERMISSION_DENIED.withDescription("forbidden: the edge is revoked"));
                } else {
                    stream.sender().snapshotDue();
                }
            }
        }
    }

    void closeAll() {
        streams.values().forEach(stream -> stream.end(Status.UNAVAILABLE.withDescription("the server is stopping")));
    }

    private void serve(String edgeId, DuplexStream<FromEdge, ToEdge> stream) {
        try {
            FromEdge first = stream.receive(HELLO_LIMIT);
            if (first == null || !first.hasHello()) {
                stream.fail(
                        Status.INVALID_ARGUMENT.withDescription("invalid_argument: the first message must be hello"));
                return;
            }
            EdgeHello hello = first.getHello();
            if (!hello.getEdgeId().equals(edgeId)) {
                stream.fail(
                        Status.PERMISSION_DENIED.withDescription("forbidden: the certificate belongs to another edge"));
                return;
            }
            StreamSender<ToEdge> sender = new StreamSender<>("edge-" + edgeId, stream, new Updates(edgeId, hello));
            EdgeStream link =
                    new EdgeStream(stream, sender, new EdgeFailover(hello, stream, sender, servers, hasLeader));
            EdgeStream before = streams.put(edgeId, link);
            if (before != null) {
                before.end(Status.ABORTED.withDescription("replaced by a newer stream"));
            }
            presence.heard(edgeId, hello.getAppliedRevision(), Json.object());
            log.info(
                    "edge connected edge={} version={} revision={}",
                    edgeId,
                    hello.getVersion(),
                    hello.getAppliedRevision());
            try {
                run(edgeId, link);
            } finally {
                if (streams.remove(edgeId, link)) {
                    presence.gone(edgeId);
                }
                log.info("edge disconnected edge={}", edgeId);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(String edgeId, EdgeStream link) throws InterruptedException {
        link.failover().start();
        settle(edgeId, edges.confirm(edgeId), link);
        Thread senderThread = Thread.ofVirtual().name("tables-" + edgeId).start(link.sender()::run);
        try {
            while (link.stream().isOpen()) {
                FromEdge message = link.stream().receive(POLL);
                if (message != null) {
                    accept(edgeId, message, link);
                }
            }
        } finally {
            link.sender().stop();
            senderThread.join(Duration.ofSeconds(5));
        }
    }

    private void accept(String edgeId, FromEdge message, EdgeStream link) {
        switch (message.getMessageCase()) {
            case HEARTBEAT -> {
                EdgeHeartbeat heartbeat = message.getHeartbeat();
                JsonNode observed = observed(edgeId, heartbeat);
                presence.heard(edgeId, heartbeat.getRevision(), observed);
                link.failover().sendServers();
                notices.due(observed)
                        .ifPresent(authorities -> link.sender()
                                .offer(ToEdge.newBuilder()
                                        .setTrustedAuthorities(authorities)
                                        .build()));
            }
            case APPLIED -> applied(edgeId, message.getApplied(), link);
            case CERTIFICATES_APPLIED ->
                settle(
                        edgeId,
                        certificates.acknowledge(
                                edgeId, message.getCertificatesApplied().getRevision()),
                        link);
            case ROUTE_STATUS -> routeStatus(edgeId, message.getRouteStatus(), link);
            case HELLO -> link.end(Status.INVALID_ARGUMENT.withDescription("invalid_argument: hello was sent twice"));
            case MESSAGE_NOT_SET -> log.debug("unknown message from a newer edge edge={}", edgeId);
        }
    }

    private void applied(String edgeId, EdgeApplied applied, EdgeStream link) {
        if (applied.getRejectedReason().isEmpty()) {
            presence.applied(edgeId, applied.getRevision());
            edges.configAccepted(edgeId);
        } else {
            log.warn(
                    "table rejected edge={} revision={} reason={}",
                    edgeId,
                    applied.getRevision(),
                    applied.getRejectedReason());
            settle(edgeId, edges.configRejected(edgeId, shortened(applied.getRejectedReason())), link);
        }
    }

    private void routeStatus(String edgeId, RouteStatus status, EdgeStream link) {
        if (!ROUTE_STATUSES.contains(status.getStatus()) || status.getRouteId().length() > 64) {
            log.warn("malformed route status edge={}", edgeId);
            return;
        }
        String reason = status.getReasonCode().isEmpty() ? null : shortened(status.getReasonCode());
        settle(edgeId, edges.routeStatus(edgeId, status.getRouteId(), status.getStatus(), reason), link);
    }

    /**
     * Closes the stream if a report could not be appended for a temporary reason, so that the edge reconnects and
     * reports again.
     */
    private static void settle(String edgeId, SystemMutations.Outcome outcome, EdgeStream link) {
        if (outcome instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            log.warn(
                    "edge report refused edge={} code={}",
                    edgeId,
                    problem.code().code());
            if (problem.code().retryable()) {
                link.end(GrpcProblems.status(problem));
            }
        }
    }

    private static String shortened(String reason) {
        return reason.substring(0, Math.min(64, reason.length()));
    }

    private static JsonNode observed(String edgeId, EdgeHeartbeat heartbeat) {
        ByteString json = heartbeat.getObservedJson();
        if (json.isEmpty() || json.size() > MAX_OBSERVED) {
            return Json.object();
        }
        try {
            return Json.parse(json.toByteArray());
        } catch (IllegalArgumentException e) {
            log.warn("heartbeat is not JSON edge={}", edgeId);
            return Json.object();
        }
    }

    /** Builds the messages of one stream. Used only by its sender's thread. */
    private final class Updates implements Supplier<Optional<ToEdge>> {
        /** @param serves false for a withdrawn edge, which receives no keys */
        private record CertificateVersion(long revision, boolean serves, Set<String> exactNames) {}

        private final String edgeId;
        private final EdgeHello hello;
        private @Nullable EdgeTable sent;
        private @Nullable CertificateVersion sentCertificates;

        Updates(String edgeId, EdgeHello hello) {
            this.edgeId = edgeId;
            this.hello = hello;
        }

        /**
         * Returns one message at a time. After the first table, certificates take priority so that busy routes cannot
         * delay them.
         */
        @Override
        public Optional<ToEdge> get() {
            if (!hello.getServesHttp()) {
                return table();
            }
            boolean first = sent == null;
            Optional<ToEdge> update = first ? table() : certificates();
            boolean more = update.isPresent();
            if (update.isEmpty()) {
                update = table();
                // The certificates of an older edge depend on its table.
                more = update.isPresent() && !hello.getTakesHttpOptions();
            }
            if (more) {
                Optional.ofNullable(streams.get(edgeId))
                        .ifPresent(link -> link.sender().snapshotNow());
            }
            return update;
        }

        private Optional<ToEdge> certificates() {
            boolean serves = edges.find(edgeId)
                    .filter(edge -> edge.serves() || edge.isDraining())
                    .isPresent();
            Set<String> exactNames =
                    EdgeRoutes.needingExactCertificates(hello, sent == null ? List.of() : sent.routes());
            CertificateVersion version = new CertificateVersion(certificates.revision(), serves, exactNames);
            if (version.equals(sentCertificates)) {
                return Optional.empty();
            }
            try {
                EdgeCertificates document = serves
                        ? EdgeRoutes.understoodBy(hello, certificates.current(), exactNames)
                        : new EdgeCertificates(state.head(), List.of(), List.of());
                sentCertificates = version;
                return Optional.of(ToEdge.newBuilder()
                        .setCertificatesJson(ByteString.copyFrom(Json.bytes(document)))
                        .build());
            } catch (MasterKeyUnavailableException e) {
                // The edge keeps the certificates that it has, and still gets its tables.
                log.error("cannot send certificates edge={}", edgeId, e);
                return Optional.empty();
            }
        }

        private Optional<ToEdge> table() {
            EdgeTable before = sent;
            EdgeTable now = current();
            if (before != null && now.at(before.revision()).equals(before)) {
                return Optional.empty();
            }
            ToEdge.Builder message = ToEdge.newBuilder();
            if (before == null || !hello.getTakesChanges()) {
                message.setTableJson(ByteString.copyFrom(Json.bytes(now)));
            } else {
                message.setChangeJson(ByteString.copyFrom(Json.bytes(EdgeTableChange.between(before, now))));
            }
            sent = now;
            log.debug(
                    "table sent edge={} revision={} routes={} whole={}",
                    edgeId,
                    now.revision(),
                    now.routes().size(),
                    message.hasTableJson());
            return Optional.of(message.build());
        }

        private EdgeTable current() {
            // Read before the views: the table may be newer than its revision, but never older.
            long revision = state.head();
            Sources.EdgeContent content = routes.current();
            Optional<Edge> edge = edges.find(edgeId);
            boolean drains = edge.map(Edge::isDraining).orElse(false);
            boolean serves = drains || edge.map(Edge::serves).orElse(false);
            return new EdgeTable(
                    clusters.require().id(),
                    revision,
                    hello.getServesHttp()
                            ? content.settings()
                            : content.settings().withoutHttp(),
                    serves ? null : true,
                    drains ? true : null,
                    serves ? EdgeRoutes.understoodBy(hello, content.routes()) : List.of(),
                    edge.map(Edge::region).filter(region -> !region.isEmpty()).orElse(null));
        }
    }
}
