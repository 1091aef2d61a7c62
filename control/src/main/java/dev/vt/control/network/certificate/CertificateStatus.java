package dev.vt.control.network.certificate;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.vt.control.network.certificate.CertificateEvent.AttemptFailed;
import dev.vt.control.network.certificate.CertificateEvent.DnsChecked;
import dev.vt.control.network.certificate.CertificateEvent.Issued;
import dev.vt.control.network.certificate.CertificateEvent.Reason;
import dev.vt.control.network.certificate.CertificateEvent.Source;
import dev.vt.control.network.certificate.EdgeDelivery.Recipient;
import dev.vt.control.network.route.RouteCertificates;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A certificate as users see it; computed when it is read.
 *
 * @param detail why it is not simply valid, and what to do; null if there is nothing to explain
 * @param nextAttemptAt of the renewal or retry; null if there is none, or it is in progress
 * @param edges how many active edges serve HTTP
 * @param edgesCurrent how many of them serve the current certificate
 * @param coveredBy the name of the cluster's wildcard certificate, if that is the one described here
 */
record CertificateStatus(
        String hostname,
        State state,
        boolean managed,
        @Nullable Source source,
        @Nullable String issuer,
        @Nullable String serial,
        @Nullable String fingerprint,
        @Nullable Instant notBefore,
        @Nullable Instant notAfter,
        @Nullable Instant nextAttemptAt,
        @Nullable String reasonCode,
        @Nullable String detail,
        DnsAdvice dns,
        int edges,
        int edgesCurrent,
        @Nullable String coveredBy) {
    private static final Duration EXPIRY_WARNING = Duration.ofDays(14);

    enum State {
        PENDING,
        VALID,
        RENEWING,
        /** The certificate is still valid, but could not be replaced. */
        RENEWAL_FAILED,
        FAILED,
        EXPIRED;

        @JsonValue
        String wire() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Verdict(
            State state,
            @Nullable String reasonCode,
            @Nullable String detail) {}

    /** Pure. */
    static CertificateStatus of(
            Certificate certificate, Issuer.Policy policy, List<Recipient> recipients, Instant now) {
        CertificateState state = certificate.state();
        Issuer issuer = policy.issuer(certificate);
        Certificate served = policy.served(certificate);
        boolean covered = !served.id().equals(certificate.id());
        Issued current = served.state().current();
        Verdict verdict = covered
                ? new Verdict(State.VALID, null, null)
                : state.managed() ? managed(certificate, issuer, recipients, now) : uploaded(certificate, now);
        return new CertificateStatus(
                certificate.hostname(),
                current != null && !served.state().validAt(now) ? State.EXPIRED : verdict.state(),
                state.managed(),
                current == null ? expectedSource(issuer) : current.source(),
                current == null ? null : current.issuer(),
                current == null ? null : current.serial(),
                current == null ? null : current.fingerprint(),
                current == null ? null : current.notBefore(),
                current == null ? null : current.notAfter(),
                CertificatePlanner.nextAttempt(state, issuer)
                        .filter(now::isBefore)
                        .orElse(null),
                verdict.reasonCode(),
                verdict.detail(),
                dns(certificate, policy, recipients),
                recipients.size(),
                current == null
                        ? 0
                        : (int) recipients.stream()
                                .filter(each -> each.has(Math.max(certificate.revision(), served.revision())))
                                .count(),
                covered ? served.hostname() : null);
    }

    private static DnsAdvice dns(Certificate certificate, Issuer.Policy policy, List<Recipient> recipients) {
        if (certificate.isClusterWide()) {
            return policy.checksDns(certificate)
                    ? new Delegation(certificate).advice()
                    : new DnsAdvice(DnsAdvice.Status.UNCHECKED, List.of(), null);
        }
        DnsChecked checked = certificate.state().dns();
        return DnsAdvice.of(
                certificate.hostname(),
                checked == null ? null : checked.addresses(),
                EdgeDelivery.addresses(recipients));
    }

    private static Verdict managed(Certificate certificate, Issuer issuer, List<Recipient> recipients, Instant now) {
        boolean valid = certificate.state().validAt(now);
        State failed = valid ? State.RENEWAL_FAILED : State.FAILED;
        State working = valid ? State.RENEWING : State.PENDING;
        if (issuer instanceof Issuer.None(String reasonCode, String detail)) {
            return new Verdict(failed, reasonCode, detail);
        }
        if (issuer instanceof Issuer.Covered) {
            // The reconciler is about to withdraw the hostname's own certificate.
            return new Verdict(working, null, null);
        }
        AttemptFailed last = certificate.state().attempts().last();
        if (!CertificatePlanner.isDue(certificate.state(), issuer, now)) {
            Optional<AcmeLimits.Wait> limit = issuer instanceof Issuer.Acme acme
                    ? CertificatePlanner.limitedBy(certificate.state(), acme)
                    : Optional.empty();
            // The CA's own refusal has the better explanation.
            if (limit.isPresent()
                    && (last == null || !last.retryAt().equals(limit.get().until()))) {
                return new Verdict(
                        working, Reason.RATE_LIMITED.wire(), limit.get().detail());
            }
            return last == null
                    ? new Verdict(State.VALID, null, null)
                    : new Verdict(failed, last.reason().wire(), last.detail());
        }
        if (issuer instanceof Issuer.Acme && recipients.stream().noneMatch(Recipient::bound)) {
            return new Verdict(
                    working,
                    "no_edge",
                    certificate.isClusterWide()
                            ? "waiting for an active edge; see vt edges list"
                            : "waiting for an edge that serves the route; see vt routes endpoints list");
        }
        return new Verdict(working, null, last == null ? null : "trying again after: " + last.detail());
    }

    private static Verdict uploaded(Certificate certificate, Instant now) {
        if (certificate.state().validAt(now.plus(EXPIRY_WARNING))) {
            return new Verdict(State.VALID, null, null);
        }
        return new Verdict(
                State.VALID,
                "upload_needed",
                "the uploaded certificate "
                        + (certificate.state().validAt(now) ? "expires within 14 days" : "has expired")
                        + " and is not renewed automatically; upload a new one, or run "
                        + certificate.manageCommand());
    }

    private static @Nullable Source expectedSource(Issuer issuer) {
        return switch (issuer) {
            case Issuer.Acme _ -> Source.ACME;
            case Issuer.ClusterCa _ -> Source.CLUSTER_CA;
            case Issuer.None _, Issuer.Covered _ -> null;
        };
    }

    /** For the endpoints of the hostname; empty if the certificate is valid. */
    Optional<RouteCertificates.Unavailable> unavailable() {
        String advice = dns.allowsValidation() ? "" : "; " + dns.detail();
        return switch (state) {
            case VALID, RENEWING, RENEWAL_FAILED -> Optional.empty();
            case PENDING ->
                Optional.of(new RouteCertificates.Unavailable(
                        false, Objects.requireNonNullElse(detail, "the certificate is being issued") + advice));
            case FAILED, EXPIRED ->
                Optional.of(new RouteCertificates.Unavailable(
                        true,
                        Objects.requireNonNullElse(detail, "the certificate has expired and is being renewed")
                                + advice));
        };
    }
}
