package dev.vt.control.network.certificate;

import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Decides whether a user's request for a new certificate is accepted. Pure. */
final class CertificateDecider {
    private CertificateDecider() {}

    /** @param manage true to end the use of an uploaded certificate, false to renew a managed one */
    static Decision<CertificateEvent> renew(Certificate certificate, Issuer issuer, boolean manage, Instant now) {
        CertificateState state = certificate.state();
        if (manage && state.managed()) {
            return Decision.unchanged();
        }
        if (!manage && !state.managed()) {
            return Decision.refuse(Problem.of(
                            ErrorCode.INVALID_STATE,
                            "the certificate of " + certificate.hostname()
                                    + " was uploaded; upload a new one, or return to a managed certificate")
                    .withHint(certificate.manageCommand()));
        }
        if (issuer instanceof Issuer.None none) {
            return Decision.refuse(ErrorCode.INVALID_STATE, none.detail());
        }
        if (!manage && issuer instanceof Issuer.Covered(String wildcard)) {
            return Decision.refuse(Problem.of(
                            ErrorCode.INVALID_STATE,
                            certificate.hostname() + " uses the cluster's certificate for " + wildcard
                                    + ", which only an operator can renew")
                    .withHint("vt certs wildcard renew"));
        }
        if (CertificatePlanner.isDue(state, issuer, now)) {
            return Decision.unchanged();
        }
        if (!manage && issuer instanceof Issuer.Acme acme) {
            Instant allowed = CertificatePlanner.renewableAt(state, acme);
            if (allowed.isAfter(now)) {
                return Decision.refuse(Problem.of(
                                ErrorCode.INVALID_STATE,
                                "the next order for " + certificate.hostname() + " must wait until "
                                        + allowed.truncatedTo(ChronoUnit.SECONDS)
                                        + " to stay within the CA's rate limits")
                        .withHint(certificate.describeCommand()));
            }
        }
        return Decision.accept(new CertificateEvent.RenewalRequested());
    }
}
