package dev.vt.control.framework.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ForwarderTest {
    /** A follower that is elected as soon as it has looked up the old leader. */
    private static final class Successor implements ClusterRole {
        private final URI oldLeader;
        private final AtomicBoolean elected = new AtomicBoolean();

        Successor(URI oldLeader) {
            this.oldLeader = oldLeader;
        }

        @Override
        public boolean executes() {
            return elected.get();
        }

        @Override
        public Optional<URI> leader() {
            return elected.getAndSet(true) ? Optional.empty() : Optional.of(oldLeader);
        }

        @Override
        public boolean confirm(Duration limit) {
            return true;
        }

        @Override
        public Optional<Duration> sinceLeader() {
            return Optional.of(Duration.ZERO);
        }

        @Override
        public boolean departed() {
            return false;
        }

        @Override
        public boolean diverged() {
            return false;
        }
    }

    @Test
    void aReadDoesNotWaitForASilentLeaderThatWasReplaced() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                Forwarder forwarder = new Forwarder(
                        new Successor(URI.create("http://127.0.0.1:" + silent.getLocalPort())),
                        HttpLimits.DEFAULT,
                        null)) {
            assertThat(forwarder.send(HttpMethod.GET, "/v1/cluster", Map.of(), "req_1", new byte[0]))
                    .isEmpty();
        }
    }
}
