package dev.vt.distribution;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ServerTrainingTest {
    @Test
    void aServerThatAcceptsButDoesNotAnswerFailsTheBuildWithTheCause() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            URI server = URI.create("http://127.0.0.1:" + silent.getLocalPort());

            assertThatIOException()
                    .isThrownBy(() -> ServerTraining.awaitReady(server, Duration.ofMillis(50), () -> true))
                    .withMessageContainingAll("was not ready", "timed out");
        }
    }

    @Test
    void aServerThatHasExitedIsNotAwaited() {
        assertThatIOException()
                .isThrownBy(() ->
                        ServerTraining.awaitReady(URI.create("http://127.0.0.1:1"), Duration.ofDays(1), () -> false))
                .withMessageContaining("exited");
    }
}
