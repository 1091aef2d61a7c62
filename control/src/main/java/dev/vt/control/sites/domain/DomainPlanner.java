package dev.vt.control.sites.domain;

import dev.vt.control.sites.domain.DomainStatus.Certificate;
import dev.vt.control.sites.domain.DomainStatus.Dns;
import dev.vt.control.sites.domain.DomainStatus.Tls;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Derives a domain's status from its host's report, and decides what to do next. Pure. */
final class DomainPlanner {
    private static final Duration MAX_EXPIRY_WARNING = Duration.ofDays(14);

    /** certbot renews when a third of the lifetime remains, or earlier, so a sixth means that renewals are failing. */
    private static final int LIFETIME_PER_WARNING = 6;

    private static final Duration MIN_INTERVAL = Duration.ofSeconds(10);
    private static final Duration MAX_DNS_INTERVAL = Duration.ofMinutes(15);
    /** Let's Encrypt allows five failed validations per hostname and hour. */
    private static final Duration RETRY_INTERVAL = Duration.ofHours(1);

    private static final Duration SETTLED_INTERVAL = Duration.ofHours(12);

    private DomainPlanner() {}

    /** @param certbotError why the attempt that produced the report obtained no certificate; null if it did, or if there was no attempt */
    static DomainStatus status(DomainStatus previous, HostReport report, @Nullable String certbotError, Instant now) {
        Dns dns = report.dnsProblem() == null ? Dns.CORRECT : Dns.WRONG;
        Certificate certificate = report.certificate();
        Tls tls = Tls.PENDING;
        String problem = null;
        if (!previous.wantsTls()) {
            tls = Tls.DISABLED;
        } else if (certificate != null) {
            tls = certificate.expiresAt().isAfter(now) ? Tls.ACTIVE : Tls.FAILED;
            problem = expiryProblem(certificate, now, certbotError);
        } else if (certbotError != null || (previous.tls() == Tls.FAILED && dns == Dns.CORRECT)) {
            tls = Tls.FAILED;
            problem = certbotError == null ? previous.problem() : certbotError;
        }
        return new DomainStatus(dns, tls, join(report.dnsProblem(), problem), report.records(), certificate);
    }

    /** Returns the address that the environment must move to because of this domain. It never returns from HTTPS to HTTP on its own. */
    static Optional<Address> move(Address current, String hostname, boolean primaryRequested, DomainStatus status) {
        boolean primary = primaryRequested || hostname.equals(current.primaryDomain());
        return Optional.of(Address.of(hostname, status))
                .filter(wanted -> primary && status.ready() && !wanted.equals(current));
    }

    static boolean needsCertificate(DomainStatus status, Instant now) {
        Certificate certificate = status.certificate();
        return status.dns() == Dns.CORRECT
                && status.wantsTls()
                && (certificate == null || expiresSoon(certificate, now));
    }

    /**
     * Returns the time between two checks. A new domain is checked often, because its owner is probably editing DNS.
     *
     * @param workRemains whether a job was needed at the last check, and still is
     */
    static Duration interval(DomainStatus status, boolean workRemains, Duration age) {
        if (status.dns() == Dns.CORRECT) {
            return workRemains ? RETRY_INTERVAL : SETTLED_INTERVAL;
        }
        return Duration.ofSeconds(
                Math.clamp(age.toSeconds() / 10, MIN_INTERVAL.toSeconds(), MAX_DNS_INTERVAL.toSeconds()));
    }

    private static boolean expiresSoon(Certificate certificate, Instant now) {
        Duration remaining = Duration.between(now, certificate.expiresAt());
        Instant issuedAt = certificate.issuedAt();
        return remaining.compareTo(MAX_EXPIRY_WARNING) < 0
                && (issuedAt == null
                        || remaining
                                        .multipliedBy(LIFETIME_PER_WARNING)
                                        .compareTo(Duration.between(issuedAt, certificate.expiresAt()))
                                < 0);
    }

    private static @Nullable String expiryProblem(Certificate certificate, Instant now, @Nullable String certbotError) {
        if (!expiresSoon(certificate, now)) {
            return null;
        }
        String verb = certificate.expiresAt().isAfter(now) ? "expires" : "expired";
        return join(
                "the certificate " + verb + " at " + certificate.expiresAt().truncatedTo(ChronoUnit.SECONDS)
                        + " and has not been renewed",
                certbotError);
    }

    private static @Nullable String join(@Nullable String first, @Nullable String second) {
        return first == null ? second : second == null ? first : first + "; " + second;
    }
}
