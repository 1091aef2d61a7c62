package dev.vt.control.fleet.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.crypto.ca.RenewedCertificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The events of a node. */
public sealed interface NodeEvent {
    /**
     * @param overlayIpv6 the node's own address, whose last group is the node's ordinal
     * @param underlay the addresses at which peers can reach the node
     * @param inventory a {@link dev.vt.api.node.Inventory} as JSON
     */
    record Enrolled(
            String name,
            String tokenId,
            Map<String, String> labels,
            @Nullable String wireguardPublicKey,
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
    record StateChanged(
            NodeState.Admission state,
            NodeState.Health health,
            ObjectNode signals,
            @Nullable String reasonCode,
            @Nullable String detail)
            implements NodeEvent {}

    record CapacityUpdated(NodeCapacity allocatable, ObjectNode inventory) implements NodeEvent {}

    record LabelsSet(Map<String, String> labels) implements NodeEvent {
        public LabelsSet {
            labels = Map.copyOf(labels);
        }
    }

    /** @param confirmedBy the actor who confirmed that the machine runs nothing */
    record Fenced(String confirmedBy) implements NodeEvent {}

    record CertificateRenewed(RenewedCertificate certificate) implements NodeEvent {}

    record Upgraded(String agentVersion) implements NodeEvent {}

    /** The node is asked to generate a new WireGuard key. */
    record OverlayKeyRequested(int generation) implements NodeEvent {}

    /** The node has generated the key, and all peers use it from {@code activateAt} on. */
    record OverlayKeyActivated(String publicKey, int generation, Instant activateAt) implements NodeEvent {}

    /** @param forced whether the node still had instances or volumes, which are lost */
    record Deleted(boolean forced) implements NodeEvent {}
}
