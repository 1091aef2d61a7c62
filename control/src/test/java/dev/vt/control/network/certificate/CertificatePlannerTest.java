package dev.vt.control.network.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.cluster.config.section.AcmeSection;
import dev.vt.control.network.certificate.CertificateEvent.AttemptFailed;
import dev.vt.control.network.certificate.CertificateEvent.DnsChecked;
import dev.vt.control.network.certificate.CertificateEvent.Issued;
import dev.vt.control.network.certificate.CertificateEvent.Reason;
import dev.vt.control.network.certificate.CertificateEvent.RenewalRequested;
import dev.vt.control.network.certificate.CertificateEvent.Source;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CertificatePlannerTest {
    private static final Instant T0 = Instant.parse("2030-01-01T00:00:00Z");
    private static final String DIRECTORY = "https://ca.test/dir";
    private static final Issuer.Acme ACME = acme(DIRECTORY, "");

    private static Issuer.Acme acme(String directory, String email) {
        return new Issuer.Acme("shop.test", new AcmeLimits(new AcmeSection(directory, email, "", "", 0), Map.of()));
    }

    private static CertificateState issued(CertificateState state, Source source, Instant at) {
        return state.evolve(new Issued(source, DIRECTORY, "CN=ca", "1", "ab", at, at.plus(Duration.ofDays(90))), at);
    }

    private static CertificateState failed(
            CertificateState state, Reason reason, @Nullable Instant retryAfter, Instant at) {
        return state.evolve(
                new AttemptFailed(
                        reason, "no", ACME.settings(), CertificatePlanner.retryAt(state, reason, retryAfter, at)),
                at);
    }

    private static Instant next(CertificateState state) {
        return CertificatePlanner.nextAttempt(state, ACME).orElseThrow();
    }

    @Test
    void aManagedCertificateIsRenewedAtTwoThirdsOfItsLifetimeAndAnUploadedOneNever() {
        assertThat(next(issued(CertificateState.NEW, Source.ACME, T0))).isEqualTo(T0.plus(Duration.ofDays(60)));
        assertThat(CertificatePlanner.nextAttempt(issued(CertificateState.NEW, Source.UPLOADED, T0), ACME))
                .isEmpty();
    }

    @Test
    void onlyTheClusterCaReplacesACertificateFromTheFuture() {
        CertificateState state = issued(CertificateState.NEW, Source.ACME, T0);
        Issuer ca = new Issuer.ClusterCa(DIRECTORY);
        assertThat(CertificatePlanner.isDue(state, ca, T0)).isFalse();
        assertThat(CertificatePlanner.isDue(state, ca, T0.minusSeconds(1))).isTrue();
        assertThat(CertificatePlanner.isDue(state, ACME, T0.minusSeconds(1))).isFalse();
    }

    @Test
    void anotherDirectoryOrCaMakesItDue() {
        CertificateState state = issued(CertificateState.NEW, Source.ACME, T0);
        assertThat(CertificatePlanner.isDue(state, acme("https://other.test/dir", ""), T0))
                .isTrue();
        assertThat(CertificatePlanner.isDue(state, new Issuer.ClusterCa("cd"), T0))
                .isTrue();
    }

    @Test
    void failedValidationsBackOffToTwelveHours() {
        CertificateState state = CertificateState.NEW;
        Instant now = T0;
        List<Long> minutes = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            state = failed(state, Reason.VALIDATION_FAILED, null, now);
            minutes.add(Duration.between(now, next(state)).toMinutes());
            now = next(state);
        }
        assertThat(minutes).containsExactly(1L, 4L, 16L, 64L, 256L, 720L, 720L);
    }

    @Test
    void aUserMayRetryUntilFiveValidationsFailedInAnHour() {
        CertificateState state = CertificateState.NEW;
        for (int i = 0; i < 5; i++) {
            assertThat(CertificatePlanner.renewableAt(state, ACME)).isBefore(T0);
            state = failed(state, Reason.VALIDATION_FAILED, null, T0.plusSeconds(i));
        }
        assertThat(CertificatePlanner.renewableAt(state, ACME)).isEqualTo(T0.plus(Duration.ofHours(1)));
        assertThat(next(state.evolve(new RenewalRequested(), T0))).isEqualTo(T0.plus(Duration.ofHours(1)));
    }

    @Test
    void aUserMayRenewTenTimesInAnHour() {
        CertificateState state = CertificateState.NEW;
        for (int i = 0; i < 10; i++) {
            assertThat(CertificatePlanner.renewableAt(state, ACME)).isBefore(T0);
            state = issued(state, Source.ACME, T0.plusSeconds(i));
        }
        assertThat(CertificatePlanner.renewableAt(state, ACME)).isEqualTo(T0.plus(Duration.ofHours(1)));
    }

    @Test
    void nothingShortensTheWaitThatTheCaAskedFor() {
        Instant until = T0.plus(Duration.ofDays(2));
        CertificateState state = failed(CertificateState.NEW, Reason.RATE_LIMITED, until, T0);
        assertThat(next(state.evolve(new RenewalRequested(), T0))).isEqualTo(until);
        assertThat(CertificatePlanner.renewableAt(state, ACME)).isEqualTo(until);
    }

    @Test
    void wrongDnsDelaysNothingAndCorrectedDnsOrSettingsEndTheBackoff() {
        CertificateState missing = CertificateState.NEW.evolve(new DnsChecked(List.of(), false), T0);
        assertThat(CertificatePlanner.isDue(missing, ACME, T0)).isTrue();

        CertificateState waiting = failed(missing, Reason.VALIDATION_FAILED, null, T0);
        assertThat(CertificatePlanner.isDue(waiting, ACME, T0)).isFalse();
        assertThat(CertificatePlanner.isDue(waiting.evolve(new DnsChecked(List.of("192.0.2.1"), true), T0), ACME, T0))
                .isTrue();
        assertThat(CertificatePlanner.isDue(waiting, acme(DIRECTORY, "ops@example.com"), T0))
                .isTrue();
    }
}
