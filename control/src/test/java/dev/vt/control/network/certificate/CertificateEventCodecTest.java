package dev.vt.control.network.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.network.certificate.CertificateEvent.Reason;
import dev.vt.control.network.certificate.CertificateEvent.Source;
import dev.vt.control.testing.EventGoldens;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateEventCodecTest {
    private static final Instant AT = Instant.parse("2030-01-02T03:04:05Z");

    @Test
    void eventsAreGoldenAndRoundTrip() {
        for (CertificateEvent event : List.of(
                new CertificateEvent.Created("shop.example.com"),
                new CertificateEvent.Issued(
                        Source.ACME,
                        "https://ca.example/dir",
                        "CN=Example CA",
                        "1f",
                        "ab".repeat(32),
                        AT,
                        AT.plus(Duration.ofDays(90))),
                new CertificateEvent.ChallengePublished("abc", "abc.def"),
                new CertificateEvent.AttemptFailed(
                        Reason.VALIDATION_FAILED, "connection refused", "0123456789abcdef", AT),
                new CertificateEvent.DnsChecked(List.of("192.0.2.1"), true),
                new CertificateEvent.RenewalRequested(),
                new CertificateEvent.Withdrawn(),
                new CertificateEvent.Deleted())) {
            String type = CertificateEvent.CODEC.type(event);
            ObjectNode payload = CertificateEvent.CODEC.payload(event);
            EventGoldens.check(
                    CertificateFeature.class, "certificate", type.substring(type.indexOf('.') + 1), type, payload);
            assertThat(CertificateEvent.CODEC.parse(type, Json.parse(Json.bytes(payload))))
                    .isEqualTo(event);
        }
    }
}
