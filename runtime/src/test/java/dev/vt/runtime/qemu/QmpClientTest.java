package dev.vt.runtime.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class QmpClientTest {
    private static final Duration LONG = Duration.ofHours(1);

    @TempDir
    Path directory;

    @Test
    @Timeout(30)
    void aVmmThatExitsEndsTheWaitWhateverTheTimeout() throws Exception {
        FutureTask<Void> vmm = vmmThatAnswers(0);
        try (QmpClient client = connect()) {
            assertThatThrownBy(() -> client.execute("stop", LONG)).hasMessage("QMP connection failed");
            assertThatThrownBy(() -> client.execute("cont", LONG)).isInstanceOf(IOException.class);
        }
        vmm.get();
    }

    @Test
    @Timeout(30)
    void anInterruptedCallerKeepsTheConnectionOpen() throws Exception {
        FutureTask<Void> vmm = vmmThatAnswers(2);
        try (QmpClient client = connect()) {
            Thread.currentThread().interrupt();
            try {
                client.post("stop");
            } finally {
                assertThat(Thread.interrupted()).isTrue();
            }
            assertThat(client.execute("cont", LONG).asInt()).isEqualTo(3);
        }
        vmm.get();
    }

    private QmpClient connect() throws IOException {
        return QmpClient.connect(directory.resolve("qmp"), LONG, event -> {}, () -> {});
    }

    /** Answers the negotiation and that many commands, each with its id, and exits at the next command. */
    private FutureTask<Void> vmmThatAnswers(int commands) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(directory.resolve("qmp")));
        FutureTask<Void> vmm = new FutureTask<>(() -> {
            try (server;
                    SocketChannel socket = server.accept()) {
                BufferedReader in = new BufferedReader(Channels.newReader(socket, StandardCharsets.UTF_8));
                Writer out = Channels.newWriter(socket, StandardCharsets.UTF_8);
                out.append("{\"QMP\":{}}\n").flush();
                for (int id = 1; in.readLine() != null && id <= 1 + commands; id++) {
                    out.append("{\"return\":" + id + ",\"id\":" + id + "}\n").flush();
                }
            }
            return null;
        });
        Thread.ofVirtual().start(vmm);
        return vmm;
    }
}
