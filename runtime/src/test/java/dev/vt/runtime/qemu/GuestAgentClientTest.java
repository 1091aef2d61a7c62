package dev.vt.runtime.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.kernel.Json;
import dev.vt.runtime.GuestAgent;
import dev.vt.runtime.UnixChannel;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuestAgentClientTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    /** Returns the client of a guest that sends {@code stale}, synchronizes, and sends {@code answer}. */
    private GuestAgent guest(String stale, String answer) throws IOException {
        Path socket = directory.resolve("qga");
        ServerSocketChannel listener =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        Thread.ofVirtual().start(new FutureTask<>(() -> {
            try (listener;
                    UnixChannel line = new UnixChannel(listener.accept())) {
                BufferedReader requests =
                        new BufferedReader(new InputStreamReader(line.input(), StandardCharsets.ISO_8859_1));
                int id = Json.parse(requests.readLine().substring(1))
                        .at("/arguments/id")
                        .asInt();
                line.output()
                        .write((stale + "\u00ff{\"return\": " + id + "}\n" + answer)
                                .getBytes(StandardCharsets.ISO_8859_1));
                return requests.transferTo(Writer.nullWriter());
            }
        }));
        return new GuestAgentClient(socket, () -> true);
    }

    @Test
    void staleAnswersAreSkipped() throws Exception {
        assertThat(guest("{\"return\": \"thawed\"}\n\n{\"error\": {}}\n{\"retu", "{\"return\": 3}\n")
                        .freeze(TIMEOUT))
                .isEqualTo(3);
    }

    @Test
    void theTextOfAnErrorIsDropped() {
        assertThatThrownBy(() ->
                        guest("", "{\"error\": {\"desc\": \"anything\"}}\n").freeze(TIMEOUT))
                .isInstanceOf(GuestAgent.RefusedException.class)
                .hasMessage("the guest agent refused guest-fsfreeze-freeze");
    }

    @Test
    void aFloodIsCutOff() {
        assertThatThrownBy(
                        () -> guest("", "[".repeat(GuestAgentClient.MAX_BYTES)).freeze(TIMEOUT))
                .hasMessageContaining("sent more than");
    }

    @Test
    void silenceTimesOut() {
        assertThatThrownBy(() -> guest("", "").freeze(Duration.ofMillis(50))).hasMessageContaining("did not answer");
    }
}
