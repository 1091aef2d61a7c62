package dev.vt.control.network.certificate;

import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Decides whether a certificate needs attention. Pure. */
final class CertificateProblems {
    private static final Duration MAX_WARNING = Duration.ofDays(14);

    private CertificateProblems() {}

    static Optional<ActiveProblem> of(Subject env, CertificateStatus status, Instant now) {
        String name = "the certificate for " + status.hostname();
        String cause = ActiveProblem.cause(status.detail(), status.reasonCode());
        String fix = "vt certs describe " + status.hostname();
        Instant start = status.notBefore();
        Instant end = status.notAfter();
        return switch (status.state()) {
            case FAILED ->
                Optional.of(ActiveProblem.error("certificate_failed", env, name + " could not be issued", cause, fix));
            case EXPIRED ->
                Optional.of(ActiveProblem.error("certificate_expired", env, name + " has expired", cause, fix));
            case RENEWAL_FAILED ->
                Optional.of(ActiveProblem.warning(
                        "certificate_renewal_failed", env, name + " could not be renewed", cause, fix));
            case PENDING ->
                status.reasonCode() == null
                        ? Optional.empty()
                        : Optional.of(ActiveProblem.warning(
                                "certificate_pending", env, name + " cannot be requested yet", cause, fix));
            case VALID, RENEWING ->
                start != null
                                && end != null
                                && (status.managed() ? expiresSoon(start, end, now) : status.reasonCode() != null)
                        ? Optional.of(ActiveProblem.warning(
                                "certificate_expiring", env, name + " expires at " + end, cause, fix))
                        : Optional.empty();
        };
    }

    /** A certificate may be short-lived, so the warning starts only well after its renewal was due. */
    static boolean expiresSoon(Instant start, Instant end, Instant now) {
        Duration sixth = Duration.between(start, end).dividedBy(6);
        return now.plus(sixth.compareTo(MAX_WARNING) < 0 ? sixth : MAX_WARNING).isAfter(end);
    }
}
