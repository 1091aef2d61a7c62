package dev.vt.control.network.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.cluster.config.section.AcmeSection;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcmeLimitsTest {
    private static final Instant T0 = Instant.parse("2030-01-01T00:00:00Z");
    private static final AcmeLimits LETS_ENCRYPT = unused(AcmeSection.DEFAULT_DIRECTORY, 0);

    private static AcmeLimits unused(String directory, int perWeek) {
        return new AcmeLimits(new AcmeSection(directory, "", "", "", perWeek), Map.of());
    }

    /** How long an order at {@link #T0} must wait. */
    private static Duration delay(AcmeLimits limits, String hostname, boolean renewal) {
        return limits.waitFor(hostname, renewal)
                .filter(wait -> wait.until().isAfter(T0))
                .map(wait -> Duration.between(T0, wait.until()))
                .orElse(Duration.ZERO);
    }

    private static AcmeLimits afterNewNames(AcmeLimits unused, int count) {
        AcmeLimits limits = unused;
        for (int i = 0; i < count; i++) {
            String hostname = "app" + i + ".apps.acme.co.uk";
            assertThat(delay(limits, hostname, false)).isZero();
            limits = limits.charged(hostname, false, T0);
        }
        return limits;
    }

    @Test
    void afterFiftyNewNamesADomainGetsOneEvery202MinutesAndStillRenews() {
        AcmeLimits limits = afterNewNames(LETS_ENCRYPT, 50);
        Duration refill = Duration.ofMinutes(201).plusSeconds(36);
        assertThat(delay(limits, "www.acme.co.uk", false)).isEqualTo(refill);
        assertThat(delay(limits.charged("www.acme.co.uk", false, T0.plus(refill)), "acme.co.uk", false))
                .isEqualTo(refill.multipliedBy(2));
        assertThat(delay(limits, "app1.apps.acme.co.uk", true)).isZero();
        assertThat(delay(limits, "other.co.uk", false)).isZero();
        assertThat(delay(limits.refunded("app1.apps.acme.co.uk", false), "acme.co.uk", false))
                .isZero();
    }

    @Test
    void afterFiveCertificatesANameGetsOneEvery34Hours() {
        AcmeLimits limits = LETS_ENCRYPT;
        for (int i = 0; i < 5; i++) {
            assertThat(delay(limits, "acme.dev", true)).isZero();
            limits = limits.charged("acme.dev", true, T0);
        }
        assertThat(delay(limits, "acme.dev", true))
                .isEqualTo(Duration.ofHours(33).plusMinutes(36));
        assertThat(delay(limits, "www.acme.dev", false)).isZero();
    }

    @Test
    void anotherCaHasOnlyTheConfiguredLimitAndItsOwnRefusals() {
        AcmeLimits own = afterNewNames(unused("https://ca.test/dir", 0), 60);
        assertThat(delay(own.refused("acme.dev", T0.plusSeconds(9)), "acme.dev", true))
                .hasSeconds(9);
        assertThat(delay(afterNewNames(unused("https://ca.test/dir", 7), 7), "acme.co.uk", false))
                .hasDays(1);
        AcmeLimits used = afterNewNames(LETS_ENCRYPT, 50);
        assertThat(delay(new AcmeLimits(unused("https://ca.test/dir", 7).config(), used.times()), "acme.co.uk", false))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "a.b.acme.com, acme.com",
        "acme.com, acme.com",
        "www.acme.com.au, acme.com.au",
        "a.me.duckdns.org, me.duckdns.org",
        "a.shop.test, shop.test",
        "shop.test, shop.test",
        "intranet, intranet"
    })
    void theRegisteredDomainFollowsThePublicSuffixList(String hostname, String domain) {
        assertThat(AcmeLimits.registeredDomain(hostname)).isEqualTo(domain);
    }

    @Test
    void aWildcardCountsAgainstItsRegisteredDomain() {
        assertThat(new AcmeLimits(new AcmeSection(AcmeSection.DEFAULT_DIRECTORY, "", "", "", 0), Map.of())
                        .keys("*.apps.example.co.uk"))
                .anyMatch(key -> key.endsWith("/domain/example.co.uk"));
    }
}
