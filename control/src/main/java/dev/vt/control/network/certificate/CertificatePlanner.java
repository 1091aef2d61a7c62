package dev.vt.control.network.certificate;

import dev.vt.control.network.certificate.CertificateEvent.AttemptFailed;
import dev.vt.control.network.certificate.CertificateEvent.Issued;
import dev.vt.control.network.certificate.CertificateEvent.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Computes when a certificate is requested next. Pure. */
final class CertificatePlanner {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration MAX_WARNING = Duration.ofDays(14);

    private CertificatePlanner() {}

    /** Empty if the certificate is not managed or has no issuer; a past time means now. */
    static Optional<Instant> nextAttempt(CertificateState state, Issuer issuer) {
        if (!state.managed()) {
            return Optional.empty();
        }
        return switch (issuer) {
            case Issuer.None _, Issuer.Covered _ -> Optional.empty();
            case Issuer.ClusterCa(String fingerprint) -> Optional.of(wantedAt(state, fingerprint));
            case Issuer.Acme acme ->
                Optional.of(latest(
                        wantedAt(state, acme.config().directory()),
                        allowedAt(state, acme, state.attempts().hurried())));
        };
    }

    static boolean isDue(CertificateState state, Issuer issuer, Instant now) {
        Issued current = state.current();
        // The cluster's CA dates a certificate by the leader's clock, which may have been ahead.
        boolean postdated = issuer instanceof Issuer.ClusterCa && current != null && now.isBefore(current.notBefore());
        return nextAttempt(state, issuer)
                .filter(at -> postdated || !at.isAfter(now))
                .isPresent();
    }

    /** The limit of the CA that decides the time of the next attempt, if one does. */
    static Optional<AcmeLimits.Wait> limitedBy(CertificateState state, Issuer.Acme acme) {
        Optional<Instant> next = nextAttempt(state, acme);
        return limit(state, acme).filter(wait -> next.equals(Optional.of(wait.until())));
    }

    /** The earliest time at which a user may ask for a renewal; all orgs share the CA's rate limits. */
    static Instant renewableAt(CertificateState state, Issuer.Acme acme) {
        return latest(
                allowedAt(state, acme, true),
                afterHourlyLimit(state.issuedAt(), CertificateState.MAX_RENEWALS_PER_HOUR));
    }

    /**
     * Returns the end of the backoff after a failure.
     *
     * @param retryAfter the time that the CA requested, if any
     */
    static Instant retryAt(CertificateState state, Reason reason, @Nullable Instant retryAfter, Instant now) {
        int failures = state.attempts().failuresWith(reason);
        Duration backoff = switch (reason) {
            case VALIDATION_FAILED, CA_REJECTED -> growing(Duration.ofMinutes(1), 4, failures, Duration.ofHours(12));
            case CA_UNREACHABLE, EDGE_NOT_READY -> growing(Duration.ofSeconds(10), 2, failures, Duration.ofMinutes(30));
            case RATE_LIMITED -> retryAfter == null ? HOUR : Duration.ofMinutes(1);
        };
        return latest(now.plus(backoff), retryAfter == null ? now : retryAfter).truncatedTo(ChronoUnit.SECONDS);
    }

    /** A certificate may be short-lived, so the warning starts only well after its renewal was due. */
    static boolean expiresSoon(Instant start, Instant end, Instant now) {
        Duration sixth = Duration.between(start, end).dividedBy(6);
        return now.plus(sixth.compareTo(MAX_WARNING) < 0 ? sixth : MAX_WARNING).isAfter(end);
    }

    private static Instant wantedAt(CertificateState state, String origin) {
        Issued current = state.current();
        Instant renewAt = state.renewAt();
        return current == null || renewAt == null || !current.origin().equals(origin) ? Instant.EPOCH : renewAt;
    }

    private static Instant allowedAt(CertificateState state, Issuer.Acme acme, boolean hurried) {
        return latest(
                afterFailures(state, acme, hurried),
                limit(state, acme).map(AcmeLimits.Wait::until).orElse(Instant.EPOCH));
    }

    private static Optional<AcmeLimits.Wait> limit(CertificateState state, Issuer.Acme acme) {
        return acme.limits().waitFor(acme.hostname(), acme.isRenewal(state));
    }

    private static Instant afterFailures(CertificateState state, Issuer.Acme acme, boolean hurried) {
        AttemptFailed last = state.attempts().last();
        if (last == null || !last.settings().equals(acme.settings())) {
            return Instant.EPOCH;
        }
        Instant limit = afterHourlyLimit(
                state.attempts().failedValidations(), CertificateState.MAX_FAILED_VALIDATIONS_PER_HOUR);
        return hurried && last.reason() != Reason.RATE_LIMITED ? limit : latest(limit, last.retryAt());
    }

    private static Instant afterHourlyLimit(List<Instant> recent, int max) {
        return recent.size() < max ? Instant.EPOCH : recent.getFirst().plus(HOUR);
    }

    private static Duration growing(Duration first, int factor, int failures, Duration max) {
        Duration backoff = first;
        for (int i = 1; i < failures && backoff.compareTo(max) < 0; i++) {
            backoff = backoff.multipliedBy(factor);
        }
        return backoff.compareTo(max) < 0 ? backoff : max;
    }

    private static Instant latest(Instant a, Instant b) {
        return a.isAfter(b) ? a : b;
    }
}
