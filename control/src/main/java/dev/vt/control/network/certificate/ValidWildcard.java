package dev.vt.control.network.certificate;

import dev.vt.kernel.Hostname;
import java.time.Instant;
import java.util.Optional;

/**
 * The cluster's wildcard certificate while it is valid.
 *
 * @param expiresSoon whether its renewal is overdue. Hostnames then get certificates of their own, so that its expiry causes no outage
 */
record ValidWildcard(Certificate certificate, boolean expiresSoon) {
    static Optional<ValidWildcard> of(Certificate certificate, Instant now) {
        return Optional.ofNullable(certificate.state().current())
                .filter(current -> now.isBefore(current.notAfter()))
                .map(current -> new ValidWildcard(
                        certificate, CertificatePlanner.expiresSoon(current.notBefore(), current.notAfter(), now)));
    }

    boolean covers(String hostname) {
        return !Hostname.isWildcard(hostname) && Hostname.wildcardOf(hostname).equals(certificate.hostname());
    }
}
