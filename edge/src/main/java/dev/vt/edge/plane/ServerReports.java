package dev.vt.edge.plane;

import com.google.protobuf.ByteString;
import dev.vt.api.proto.CertificatesApplied;
import dev.vt.api.proto.EdgeApplied;
import dev.vt.api.proto.EdgeHeartbeat;
import dev.vt.api.proto.FromEdge;
import dev.vt.api.proto.RouteStatus;
import dev.vt.edge.relay.Relay;
import dev.vt.edge.supervisor.HttpSupervisor;
import dev.vt.edge.table.CpuPacer;
import dev.vt.edge.table.RequestMeter;
import dev.vt.edge.table.RoutingTable;
import dev.vt.identity.MemberCredentials;
import dev.vt.kernel.Json;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends this edge's reports on one stream, including each route's status initially and on every change. Used by the
 * follower's thread.
 */
final class ServerReports {
    private final StreamObserver<FromEdge> out;
    private final Relay relay;
    private final HttpSupervisor http;
    private final MemberCredentials credentials;
    private final RequestMeter connections;
    private final Map<String, RouteCondition> reported = new HashMap<>();
    private @Nullable Inputs reportedFor;
    /** The last certificate revision that was acknowledged. */
    private long acknowledged = -1;

    private boolean awaitsAcknowledgement;
    private long heartbeatAt = System.nanoTime();

    /** The inputs that determine the status of all routes. */
    private record Inputs(RoutingTable table, RouteCondition.Facts facts) {}

    ServerReports(
            StreamObserver<FromEdge> out,
            Relay relay,
            HttpSupervisor http,
            MemberCredentials credentials,
            RequestMeter connections) {
        this.out = out;
        this.relay = relay;
        this.http = http;
        this.credentials = credentials;
        this.connections = connections;
    }

    void applied(TableApplier.Outcome outcome) {
        out.onNext(FromEdge.newBuilder()
                .setApplied(EdgeApplied.newBuilder()
                        .setRevision(outcome.revision())
                        .setRejectedReason(outcome.rejection().orElse("")))
                .build());
    }

    /** Records that the server has sent certificates on this stream. */
    void certificatesReceived() {
        awaitsAcknowledgement = true;
    }

    /** Acknowledges certificates once the proxy serves them. */
    void certificates() {
        if (!awaitsAcknowledgement) {
            return;
        }
        long served = http.servedCertificates().orElse(-1);
        if (served > acknowledged) {
            acknowledged = served;
            out.onNext(FromEdge.newBuilder()
                    .setCertificatesApplied(CertificatesApplied.newBuilder().setRevision(served))
                    .build());
        }
    }

    void routes() {
        Inputs inputs = new Inputs(relay.table(), RouteCondition.Facts.of(relay, http.status()));
        if (inputs.equals(reportedFor)) {
            return;
        }
        Map<String, RouteCondition> differing = new TreeMap<>();
        Set<String> present = HashSet.newHashSet(reported.size() + 1);
        CpuPacer pacer = new CpuPacer();
        inputs.table().routes().forEach(route -> {
            present.add(route.id());
            RouteCondition condition = RouteCondition.of(route, inputs.facts());
            if (condition != RouteCondition.STARTING && condition != reported.get(route.id())) {
                differing.put(route.id(), condition);
            }
            pacer.step();
        });
        differing.forEach(this::report);
        reported.keySet().retainAll(present);
        reportedFor = inputs;
    }

    private void report(String routeId, RouteCondition condition) {
        reported.put(routeId, condition);
        out.onNext(FromEdge.newBuilder()
                .setRouteStatus(RouteStatus.newBuilder()
                        .setRouteId(routeId)
                        .setStatus(condition.status())
                        .setReasonCode(condition.reasonCode()))
                .build());
    }

    Duration sinceHeartbeat() {
        return Duration.ofNanos(System.nanoTime() - heartbeatAt);
    }

    /** Adds the HTTP requests and the L4 connections of each instance. */
    private static Map<String, Double> sum(Map<String, Double> http, Map<String, Double> l4) {
        Map<String, Double> sums = new HashMap<>(http);
        l4.forEach((id, value) -> sums.merge(id, value, Double::sum));
        return sums;
    }

    void heartbeat() {
        heartbeatAt = System.nanoTime();
        Map<String, String> conditions = new TreeMap<>(credentials.conditions());
        conditions.putAll(http.conditions());
        byte[] observed = Json.bytes(Map.of(
                "open_connections",
                relay.openConnections(),
                "requests_per_second",
                sum(
                        http.report().requestsPerSecond(),
                        connections.rates(relay.table().l4Routes(), heartbeatAt)),
                "requests_in_flight",
                sum(
                        http.report().requestsInFlight(),
                        connections.inFlight(relay.table().l4Routes(), heartbeatAt)),
                "ports",
                relay.boundPorts(),
                "failed_ports",
                relay.failedPorts(),
                "conditions",
                conditions,
                "identity",
                credentials.observed()));
        out.onNext(FromEdge.newBuilder()
                .setHeartbeat(EdgeHeartbeat.newBuilder()
                        .setReportedAt(Instant.now().toString())
                        .setRevision(relay.table().revision())
                        .setObservedJson(ByteString.copyFrom(observed)))
                .build());
    }
}
