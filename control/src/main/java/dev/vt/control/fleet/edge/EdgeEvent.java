package dev.vt.control.fleet.edge;

import dev.vt.control.crypto.ca.RenewedCertificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of an edge. */
sealed interface EdgeEvent {
    /**
     * @param awaited whether the edge becomes active only on its first connection; absent in events of older versions
     */
    record Enrolled(String name, List<String> addresses, String certFingerprint, boolean awaited) implements EdgeEvent {
        public Enrolled {
            addresses = List.copyOf(addresses);
        }
    }

    record StateChanged(EdgeState.Admission state, @Nullable String reasonCode) implements EdgeEvent {}

    /** @param status {@code bound} or {@code failed} */
    record RouteStatusChanged(
            String routeId, String status, @Nullable String reasonCode) implements EdgeEvent {}

    record CertificateRenewed(RenewedCertificate certificate) implements EdgeEvent {}

    record ConfigRejected(String reasonCode) implements EdgeEvent {}
}
