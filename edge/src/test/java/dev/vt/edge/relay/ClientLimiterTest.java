package dev.vt.edge.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClientLimiterTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final InetAddress CLIENT = InetAddress.ofLiteral("2001:db8:0:1::1");

    @Test
    void aClientIsAnIpv6NetworkOrAnIpv4Address() {
        ClientLimiter limiter = new ClientLimiter(1, 100);
        assertThat(limiter.tryOpen(CLIENT, 0)).isTrue();
        assertThat(limiter.tryOpen(InetAddress.ofLiteral("2001:db8:0:1:ffff::9"), 0))
                .as("of the same /64")
                .isFalse();
        assertThat(limiter.tryOpen(InetAddress.ofLiteral("2001:db8:0:2::1"), 0)).isTrue();
        assertThat(limiter.tryOpen(InetAddress.ofLiteral("192.0.2.1"), 0)).isTrue();
        assertThat(limiter.tryOpen(InetAddress.ofLiteral("192.0.2.2"), 0)).isTrue();
        assertThat(limiter.tryOpen(InetAddress.ofLiteral("192.0.2.2"), 0)).isFalse();
    }

    @Test
    void newOnesAreCountedBySecondAndOpenOnesUntilTheyEnd() {
        ClientLimiter limiter = new ClientLimiter(3, 2);
        assertThat(limiter.tryOpen(CLIENT, 0)).isTrue();
        assertThat(limiter.tryOpen(CLIENT, 0)).isTrue();
        assertThat(limiter.tryOpen(CLIENT, SECOND - 1))
                .as("a third in a second")
                .isFalse();
        assertThat(limiter.tryOpen(CLIENT, SECOND)).isTrue();
        assertThat(limiter.tryOpen(CLIENT, 2 * SECOND)).as("a fourth at once").isFalse();
        limiter.closed(CLIENT);
        assertThat(limiter.tryOpen(CLIENT, 2 * SECOND)).isTrue();
    }

    @Test
    void aClientWithoutConnectionsIsForgottenAfterASecond() {
        ClientLimiter limiter = new ClientLimiter(3, 2);
        limiter.tryOpen(CLIENT, 0);
        limiter.sweep(2 * SECOND);
        assertThat(limiter.size()).isOne();
        limiter.closed(CLIENT);
        limiter.sweep(SECOND / 2);
        assertThat(limiter.size()).as("its new ones still count").isOne();
        limiter.sweep(2 * SECOND);
        assertThat(limiter.size()).isZero();
    }
}
