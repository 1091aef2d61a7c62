package dev.vt.control.sites.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.sites.domain.DomainStatus.Certificate;
import dev.vt.control.sites.domain.DomainStatus.Tls;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DomainPlannerTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final DomainStatus NEW = DomainStatus.unchecked(true);
    private static final HostReport WRONG_DNS = new HostReport("no record", List.of(), null);
    private static final HostReport NO_CERTIFICATE = new HostReport(null, List.of(), null);

    private static DomainStatus expiringIn(int days) {
        return DomainPlanner.status(
                NEW,
                new HostReport(null, List.of(), new Certificate("CA", NOW.plus(Duration.ofDays(days)), null)),
                null,
                NOW);
    }

    @Test
    void aCertificateIsRequestedOnlyWhenDnsIsCorrectAndTlsIsWanted() {
        assertThat(DomainPlanner.needsCertificate(DomainPlanner.status(NEW, WRONG_DNS, null, NOW), NOW))
                .isFalse();
        assertThat(DomainPlanner.needsCertificate(DomainPlanner.status(NEW, NO_CERTIFICATE, null, NOW), NOW))
                .isTrue();
        assertThat(DomainPlanner.needsCertificate(
                        DomainPlanner.status(DomainStatus.unchecked(false), NO_CERTIFICATE, null, NOW), NOW))
                .isFalse();
    }

    @Test
    void aCertificateThatWasNotRenewedWarnsAndThenFails() {
        assertThat(expiringIn(15).problem()).isNull();
        assertThat(DomainPlanner.needsCertificate(expiringIn(15), NOW)).isFalse();
        assertThat(expiringIn(13).tls()).isEqualTo(Tls.ACTIVE);
        assertThat(expiringIn(13).problem())
                .isEqualTo("the certificate expires at 2030-01-14T00:00:00Z and has not been renewed");
        assertThat(DomainPlanner.needsCertificate(expiringIn(13), NOW)).isTrue();
        assertThat(expiringIn(-1).tls()).isEqualTo(Tls.FAILED);
    }

    @Test
    void theWarningScalesWithTheLifetimeOfTheCertificate() {
        Map.of(6, 24, 45, 180, 90, 336, 365, 336).forEach((lifetimeDays, warningHours) -> {
            Instant expiry = NOW.plus(Duration.ofDays(lifetimeDays));
            Instant threshold = expiry.minus(Duration.ofHours(warningHours));
            HostReport report = new HostReport(null, List.of(), new Certificate("CA", expiry, NOW));
            assertThat(DomainPlanner.status(NEW, report, null, threshold).problem())
                    .isNull();
            assertThat(DomainPlanner.status(NEW, report, null, threshold.plusSeconds(1))
                            .problem())
                    .contains("has not been renewed");
        });
    }

    @Test
    void aLaterCheckRetainsTheReasonOfAFailure() {
        DomainStatus failed = DomainPlanner.status(NEW, NO_CERTIFICATE, "rate limited", NOW);
        assertThat(DomainPlanner.status(failed, NO_CERTIFICATE, null, NOW)).isEqualTo(failed);
        assertThat(DomainPlanner.status(failed, WRONG_DNS, null, NOW).problem()).isEqualTo("no record");
    }

    @Test
    void theAddressMovesOnlyToAPrimaryDomainThatIsReady() {
        Address preview = new Address("http://id.preview.test", null);
        Address secure = new Address("https://a.test", "a.test");
        assertThat(DomainPlanner.move(preview, "a.test", true, NEW)).isEmpty();
        assertThat(DomainPlanner.move(preview, "a.test", false, expiringIn(90))).isEmpty();
        assertThat(DomainPlanner.move(preview, "a.test", true, expiringIn(90))).contains(secure);
        assertThat(DomainPlanner.move(new Address("http://a.test", "a.test"), "a.test", false, expiringIn(90)))
                .contains(secure);
        assertThat(DomainPlanner.move(secure, "a.test", false, expiringIn(-1))).isEmpty();
    }

    @Test
    void checksBackOffWithAgeAndRespectTheRateLimitOfTheCa() {
        assertThat(DomainPlanner.interval(NEW, false, Duration.ZERO)).hasSeconds(10);
        assertThat(DomainPlanner.interval(NEW, false, Duration.ofMinutes(30))).hasMinutes(3);
        assertThat(DomainPlanner.interval(NEW, false, Duration.ofDays(30))).hasMinutes(15);
        assertThat(DomainPlanner.interval(
                        DomainPlanner.status(NEW, NO_CERTIFICATE, "refused", NOW), true, Duration.ZERO))
                .hasHours(1);
    }
}
