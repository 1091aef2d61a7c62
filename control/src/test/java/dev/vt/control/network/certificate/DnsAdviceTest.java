package dev.vt.control.network.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DnsAdviceTest {
    private static DnsAdvice advice(String... found) {
        return DnsAdvice.of("shop.test", List.of(found), List.of("2001:db8::1", "192.0.2.1"));
    }

    @Test
    void missingRecordsAreSpelledOut() {
        assertThat(advice().status()).isEqualTo(DnsAdvice.Status.MISSING);
        assertThat(advice().detail()).endsWith("add \"shop.test AAAA 2001:db8::1\" and \"shop.test A 192.0.2.1\"");
        assertThat(advice("192.0.2.1").status()).isEqualTo(DnsAdvice.Status.INCOMPLETE);
        assertThat(advice("192.0.2.1").detail()).endsWith("add \"shop.test AAAA 2001:db8::1\"");
    }

    @Test
    void aStaleRecordBesideACorrectOneIsWrong() {
        DnsAdvice advice = advice("192.0.2.1", "2001:db8::9");
        assertThat(advice.status()).isEqualTo(DnsAdvice.Status.WRONG);
        assertThat(advice.detail())
                .endsWith("remove \"shop.test AAAA 2001:db8::9\"; add \"shop.test AAAA 2001:db8::1\"");
    }

    @Test
    void addressesAreComparedByValue() {
        assertThat(advice("192.0.2.1", "2001:DB8:0:0:0:0:0:1").status()).isEqualTo(DnsAdvice.Status.OK);
    }

    @Test
    void nothingIsClaimedWithoutALookupOrWithoutAddressesOfEdges() {
        assertThat(DnsAdvice.of("shop.test", null, List.of("192.0.2.1")).status())
                .isEqualTo(DnsAdvice.Status.UNCHECKED);
        assertThat(DnsAdvice.of("shop.test", List.of("192.0.2.1"), List.of()).status())
                .isEqualTo(DnsAdvice.Status.UNCHECKED);
    }
}
