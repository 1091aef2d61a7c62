package dev.vt.control.fleet.edge;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.crypto.ca.RenewedCertificate;
import dev.vt.control.fleet.edge.EdgeState.Admission;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of an edge. */
sealed interface EdgeEvent {
    EventCodec<EdgeEvent> CODEC = EventCodec.of(EdgeEvent.class, "edge");

    /**
     * @param region never set; {@link RegionSet} follows instead
     * @param awaited whether the edge becomes active only on its first connection; absent in events of older versions
     */
    @EventType("edge.enrolled")
    record Enrolled(
            @Name String name,
            @Size(max = 16) List<@Text(max = 64) String> addresses,
            @Text(max = 64) @Nullable String region,
            @Text(max = 80) String certFingerprint,
            @OmitEmpty boolean awaited)
            implements EdgeEvent {
        public Enrolled {
            addresses = List.copyOf(addresses);
        }
    }

    /** @param detail the operator's reason, as free text */
    @EventType("edge.state_changed")
    record StateChanged(
            @OneOf({"active", "draining", "disabled", "revoked"})
            Admission state,

            @JsonInclude(NON_EMPTY) @Text(max = 64) @Nullable
            String reasonCode,

            @JsonInclude(NON_EMPTY) @Text(max = 500) @Nullable
            String detail)
            implements EdgeEvent {}

    @EventType("edge.addresses_set")
    record AddressesSet(@Size(max = 16) List<@Text(max = 64) String> addresses) implements EdgeEvent {
        public AddressesSet {
            addresses = List.copyOf(addresses);
        }
    }

    /** @param region empty to remove the edge from its region */
    @EventType("edge.region_set")
    record RegionSet(@Text(max = 32) String region) implements EdgeEvent {}

    @EventType("edge.route_status_changed")
    record RouteStatusChanged(
            @Text(max = 64) String routeId,
            @OneOf({"bound", "failed"}) String status,

            @JsonInclude(NON_EMPTY) @Text(max = 64) @Nullable
            String reasonCode)
            implements EdgeEvent {}

    @EventType("edge.certificate_renewed")
    record CertificateRenewed(@JsonUnwrapped RenewedCertificate certificate) implements EdgeEvent {}

    @EventType("edge.config_rejected")
    record ConfigRejected(@Text(max = 64) String reasonCode) implements EdgeEvent {}

    /** The edge applied a routing table after it had rejected one. */
    @EventType("edge.config_accepted")
    record ConfigAccepted() implements EdgeEvent {}

    /** Its machine was lost. It is revoked first. */
    @EventType("edge.deleted")
    record Deleted() implements EdgeEvent {}
}
