package dev.vt.control.network.certificate;

import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides whether a certificate needs attention. Pure. */
final class CertificateProblems {
    private CertificateProblems() {}

    /** A lost delegation is reported before it makes a renewal fail. */
    static Optional<ActiveProblem> ofWildcard(CertificateStatus status, Instant now) {
        String fix = "vt certs wildcard show";
        String dns = status.dns().detail();
        String cause = dns != null ? dns : ActiveProblem.cause(status.detail(), status.reasonCode());
        return of(Subject.CLUSTER, status, now, cause, fix)
                .or(() -> Optional.ofNullable(dns)
                        .map(detail -> ActiveProblem.warning(
                                "certificate_delegation_missing",
                                Subject.CLUSTER,
                                "the next order of the certificate for " + status.hostname() + " may fail",
                                detail,
                                fix)));
    }

    static Optional<ActiveProblem> of(Subject env, CertificateStatus status, Instant now) {
        String cause = ActiveProblem.cause(status.detail(), status.reasonCode());
        return of(env, status, now, cause, "vt certs describe " + status.hostname());
    }

    private static Optional<ActiveProblem> of(
            Subject subject, CertificateStatus status, Instant now, @Nullable String cause, String fix) {
        String name = "the certificate for " + status.hostname();
        Instant start = status.notBefore();
        Instant end = status.notAfter();
        return switch (status.state()) {
            case FAILED ->
                Optional.of(
                        ActiveProblem.error("certificate_failed", subject, name + " could not be issued", cause, fix));
            case EXPIRED ->
                Optional.of(ActiveProblem.error("certificate_expired", subject, name + " has expired", cause, fix));
            case RENEWAL_FAILED ->
                Optional.of(ActiveProblem.warning(
                        "certificate_renewal_failed", subject, name + " could not be renewed", cause, fix));
            case PENDING ->
                status.reasonCode() == null
                        ? Optional.empty()
                        : Optional.of(ActiveProblem.warning(
                                "certificate_pending", subject, name + " cannot be requested yet", cause, fix));
            case VALID, RENEWING ->
                start != null
                                && end != null
                                && (status.managed()
                                        ? CertificatePlanner.expiresSoon(start, end, now)
                                        : status.reasonCode() != null)
                        ? Optional.of(ActiveProblem.warning(
                                "certificate_expiring", subject, name + " expires at " + end, cause, fix))
                        : Optional.empty();
        };
    }
}
