package dev.vt.control.fleet.node;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.crypto.ca.RenewedCertificate;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The events of a node. */
public sealed interface NodeEvent {
    EventCodec<NodeEvent> CODEC = EventCodec.of(NodeEvent.class, "node");

    String STATE_CHANGED = "node.state_changed";
    String DELETED = "node.deleted";

    /**
     * @param region never set; {@link RegionSet} follows instead
     * @param overlayIpv6  the node's own address, whose last group is the node's ordinal
     * @param underlay the addresses at which peers can reach the node
     * @param inventory a {@link dev.vt.api.node.Inventory} as JSON
     */
    @EventType(value = "node.enrolled", handWrittenSchema = true)
    record Enrolled(
            String name,
            String tokenId,
            @Nullable String region,
            Map<String, String> labels,
            @JsonInclude(NON_EMPTY) @Nullable String wireguardPublicKey,
            String certFingerprint,
            String overlayIpv6,
            List<String> underlay,
            ObjectNode inventory,
            String agentVersion)
            implements NodeEvent {
        public Enrolled {
            labels = Map.copyOf(labels);
            underlay = List.copyOf(underlay);
        }
    }

    /**
     * @param signals evidence for operators: {@code silent_s}, {@code link}, {@code forced}
     * @param detail the reason, as free text
     */
    @EventType(value = STATE_CHANGED, handWrittenSchema = true)
    record StateChanged(
            NodeState.Admission state,
            NodeState.Health health,
            ObjectNode signals,
            @JsonInclude(NON_EMPTY) @Nullable String reasonCode,
            @JsonInclude(NON_EMPTY) @Nullable String detail)
            implements NodeEvent {}

    /**
     * @param reserved required by the schema, but always empty
     * @param mtu allowed by the schema, but never set
     */
    @EventType(value = "node.capacity_updated", handWrittenSchema = true)
    record CapacityUpdated(
            NodeCapacity allocatable,
            Map<String, Long> reserved,
            @Nullable Integer mtu,
            ObjectNode inventory) implements NodeEvent {
        public CapacityUpdated {
            reserved = Map.copyOf(reserved);
        }
    }

    @EventType("node.labels_set")
    record LabelsSet(@Ref("labels") Map<String, @Text(max = 128) String> labels) implements NodeEvent {
        public LabelsSet {
            labels = Map.copyOf(labels);
        }
    }

    /** @param region empty to remove the node from its region */
    @EventType("node.region_set")
    record RegionSet(@Text(max = 32) String region) implements NodeEvent {}

    /** @param underlay replaces the addresses at which peers can reach the node */
    @EventType("node.addresses_set")
    record AddressesSet(@Size(max = 16) List<@Text(max = 64) String> underlay) implements NodeEvent {
        public AddressesSet {
            underlay = List.copyOf(underlay);
        }
    }

    /** @param confirmedBy the actor who confirmed that the machine runs nothing */
    @EventType("node.fenced")
    record Fenced(@Text(max = 64) String confirmedBy) implements NodeEvent {}

    @EventType("node.certificate_renewed")
    record CertificateRenewed(@JsonUnwrapped RenewedCertificate certificate) implements NodeEvent {}

    @EventType("node.upgraded")
    record Upgraded(@Text(max = 64) String agentVersion) implements NodeEvent {}

    /** The node is asked to generate a new WireGuard key. */
    @EventType("node.overlay_key_requested")
    record OverlayKeyRequested(
            @JsonProperty("key_generation") @Range(min = 2) int generation) implements NodeEvent {}

    /** The node has generated the key, and all peers use it from {@code activateAt} on. */
    @EventType("node.overlay_key_activated")
    record OverlayKeyActivated(
            @Text(max = 64) String publicKey,
            @JsonProperty("key_generation") @Range(min = 2) int generation,
            @Text(max = 32) Instant activateAt)
            implements NodeEvent {}

    /** @param forced whether the node still had instances or volumes, which are lost */
    @EventType(DELETED)
    record Deleted(boolean forced) implements NodeEvent {}
}
