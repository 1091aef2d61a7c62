package dev.vt.control.fleet.node;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.ALWAYS;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.framework.resource.AggregateRow;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node in the API. The fields from {@code connected} on come from the memory of the server that answers.
 *
 * @param inventory as the agent reported it
 * @param observedAt the time of the latest heartbeat; absent, like the fields after it, if this server has received none
 */
record NodeResponse(
        @JsonUnwrapped AggregateRow row,
        String name,
        NodeState.Admission state,
        NodeState.Health health,
        @JsonInclude(ALWAYS) @Nullable String reasonCode,
        @JsonInclude(ALWAYS) @Nullable String detail,
        boolean drainForced,
        boolean fenced,
        Map<String, String> labels,
        @JsonInclude(NON_EMPTY) String region,
        String overlayIpv6,
        String addressBlock,
        String certFingerprint,
        @JsonInclude(ALWAYS) @Nullable Instant certNotAfter,
        @JsonInclude(ALWAYS) @Nullable String wireguardPublicKey,
        int overlayKeyGeneration,
        List<String> underlay,
        JsonNode inventory,
        NodeCapacity allocatable,
        String agentVersion,
        boolean connected,
        boolean flapping,
        boolean clockSkew,
        NodeSignals signals,
        @Nullable Instant observedAt,
        @Nullable Long planCursor,
        @Nullable JsonNode observed) {
    static NodeResponse of(Node node, boolean connected, NodeConditions conditions, Heartbeats heartbeats) {
        Heartbeats.Last last = heartbeats.last(node.id()).orElse(null);
        return new NodeResponse(
                node.row(),
                node.name(),
                node.state(),
                node.health(),
                node.reasonCode(),
                node.detail(),
                node.drainForced(),
                node.fenced(),
                node.labels(),
                node.region(),
                node.overlayIpv6(),
                node.addressBlock(),
                node.certificate().fingerprint(),
                node.certificate().notAfter(),
                node.overlayKey().publicKey(),
                node.overlayKey().generation(),
                node.underlay(),
                node.inventoryJson(),
                node.allocatable(),
                node.agentVersion(),
                connected,
                conditions.flapping(node.id()),
                conditions.clockSkew(node.id()),
                heartbeats.signals(node.id()),
                last == null ? null : last.at(),
                last == null ? null : last.cursorEventId(),
                last == null ? null : last.observed());
    }
}
