package dev.vt.control.sites.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ProducedStreamTest {
    @Test
    void deliversMoreThanItBuffers() throws IOException {
        byte[] content = new byte[10 << 20];
        new Random(1).nextBytes(content);
        try (ProducedStream stream = ProducedStream.start("test", (out, abandoned) -> out.write(content))) {
            assertThat(stream.readAllBytes()).isEqualTo(content);
        }
    }

    @Test
    void aFailureIsNeverMistakenForTheEnd() {
        try (ProducedStream stream = ProducedStream.start("test", (out, abandoned) -> {
            out.write(1);
            throw new IllegalStateException("the host went away");
        })) {
            assertThatThrownBy(stream::readAllBytes).hasMessage("the host went away");
        }
    }

    @Test
    void closingStopsABlockedProducer() {
        CompletableFuture<Boolean> stopped = new CompletableFuture<>();
        ProducedStream.start("test", (out, abandoned) -> {
                    try {
                        out.write(new byte[20 << 20]);
                    } finally {
                        stopped.complete(abandoned.getAsBoolean());
                    }
                })
                .close();
        assertThat(stopped).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(true);
    }
}
