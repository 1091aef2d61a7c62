package dev.vt.control.network.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateProblemsTest {
    private static final Instant NOW = Instant.parse("2030-01-02T00:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "VALID,true,90,60,,none",
        "VALID,true,90,13,,certificate_expiring",
        "VALID,true,6,3,,none",
        "VALID,false,365,13,upload_needed,certificate_expiring",
        "PENDING,true,90,90,,none",
        "PENDING,true,90,90,no_edge,certificate_pending",
        "RENEWAL_FAILED,true,90,29,dns,certificate_renewal_failed",
        "FAILED,true,90,90,dns,certificate_failed",
        "EXPIRED,true,90,-1,,certificate_expired"
    })
    void reportsCertificatesThatNeedAttention(
            CertificateStatus.State state,
            boolean managed,
            int lifeDays,
            int daysLeft,
            @Nullable String reason,
            String expected) {
        Instant end = NOW.plus(Duration.ofDays(daysLeft));
        CertificateStatus status = new CertificateStatus(
                "shop.example.com",
                state,
                managed,
                null,
                null,
                null,
                null,
                end.minus(Duration.ofDays(lifeDays)),
                end,
                null,
                reason,
                null,
                DnsAdvice.of("shop.example.com", null, List.of()),
                1,
                1,
                null);

        assertThat(CertificateProblems.of(Subject.CLUSTER, status, NOW)
                        .map(ActiveProblem::code)
                        .orElse("none"))
                .isEqualTo(expected);
    }
}
