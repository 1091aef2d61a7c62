package dev.vt.control.network.certificate;

import dev.vt.control.network.certificate.CertificateEvent.AttemptFailed;
import dev.vt.control.network.certificate.CertificateEvent.ChallengePublished;
import dev.vt.control.network.certificate.CertificateEvent.DnsChecked;
import dev.vt.control.network.certificate.CertificateEvent.Issued;
import dev.vt.control.network.certificate.CertificateEvent.Reason;
import dev.vt.control.network.certificate.CertificateEvent.Source;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a certificate.
 *
 * @param managed false from an upload until the user returns to automatic management
 * @param current the certificate that edges serve
 * @param renewAt when a managed certificate is replaced; null if that is due now
 * @param attempts the failures since the last success
 * @param challenge the challenge of the order in progress
 * @param dns the last result of the DNS check
 * @param issuedAt times of the most recent ACME certificates, oldest first
 */
record CertificateState(
        boolean managed,
        @Nullable Issued current,
        @Nullable Instant renewAt,
        Attempts attempts,
        @Nullable ChallengePublished challenge,
        @Nullable DnsChecked dns,
        List<Instant> issuedAt) {
    static final int MAX_FAILED_VALIDATIONS_PER_HOUR = 5;
    static final int MAX_RENEWALS_PER_HOUR = 10;

    static final CertificateState NEW =
            new CertificateState(true, null, null, new Attempts(0, null, false, List.of()), null, null, List.of());

    /**
     * @param failures consecutive ones with the same reason
     * @param hurried whether the backoff after the last failure is lifted
     * @param failedValidations the most recent times, oldest first; CAs limit them per hour
     */
    record Attempts(int failures, @Nullable AttemptFailed last, boolean hurried, List<Instant> failedValidations) {
        Attempts {
            failedValidations = List.copyOf(failedValidations);
        }

        /** The number of consecutive failures if the next attempt fails for this reason. */
        int failuresWith(Reason reason) {
            return last != null && last.reason() == reason ? failures + 1 : 1;
        }

        private Attempts failed(AttemptFailed failure, Instant at) {
            return new Attempts(
                    failuresWith(failure.reason()),
                    failure,
                    false,
                    failure.reason() == Reason.VALIDATION_FAILED
                            ? appended(failedValidations, at, MAX_FAILED_VALIDATIONS_PER_HOUR)
                            : failedValidations);
        }

        private Attempts succeeded() {
            return new Attempts(0, null, false, failedValidations);
        }

        private Attempts hurry() {
            return new Attempts(failures, last, true, failedValidations);
        }
    }

    CertificateState {
        issuedAt = List.copyOf(issuedAt);
    }

    /** Applies an event. Pure. */
    CertificateState evolve(CertificateEvent event, Instant at) {
        return switch (event) {
            case CertificateEvent.Created _, CertificateEvent.WildcardCreated _ -> NEW;
            case Issued issued ->
                new CertificateState(
                        issued.source() != Source.UPLOADED,
                        issued,
                        renewalTime(issued, at),
                        attempts.succeeded(),
                        null,
                        dns,
                        issued.source() == Source.ACME ? appended(issuedAt, at, MAX_RENEWALS_PER_HOUR) : issuedAt);
            case ChallengePublished published ->
                new CertificateState(managed, current, renewAt, attempts, published, dns, issuedAt);
            case AttemptFailed failure ->
                new CertificateState(managed, current, renewAt, attempts.failed(failure, at), null, dns, issuedAt);
            case DnsChecked checked -> {
                boolean fixed = checked.correct() && dns != null && !dns.correct();
                yield new CertificateState(
                        managed, current, renewAt, fixed ? attempts.hurry() : attempts, challenge, checked, issuedAt);
            }
            case CertificateEvent.RenewalRequested _ ->
                new CertificateState(true, current, null, attempts.hurry(), challenge, dns, issuedAt);
            case CertificateEvent.Withdrawn _, CertificateEvent.Deleted _ ->
                new CertificateState(managed, null, null, attempts, null, dns, issuedAt);
        };
    }

    boolean validAt(Instant now) {
        return current != null && now.isBefore(current.notAfter());
    }

    /** Two thirds of the lifetime; for a certificate that is far backdated, no sooner than half of what is left. */
    private static Instant renewalTime(Issued issued, Instant at) {
        Instant twoThirds = issued.notAfter()
                .minus(Duration.between(issued.notBefore(), issued.notAfter()).dividedBy(3));
        Instant half = at.plus(Duration.between(at, issued.notAfter()).dividedBy(2));
        return (twoThirds.isAfter(half) ? twoThirds : half).truncatedTo(ChronoUnit.SECONDS);
    }

    private static List<Instant> appended(List<Instant> times, Instant at, int max) {
        return Stream.concat(times.stream().skip(Math.max(0, times.size() + 1 - max)), Stream.of(at))
                .toList();
    }
}
