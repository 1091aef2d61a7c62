package dev.vt.runtime.qemu;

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

    @Test
    @Timeout(30)
    void aVmmThatExitsEndsTheWaitWhateverTheTimeout(@TempDir Path directory) throws Exception {
        Path path = directory.resolve("qmp");
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(path));
            FutureTask<Void> vmm = new FutureTask<>(() -> {
                try (SocketChannel socket = server.accept()) {
                    BufferedReader in = new BufferedReader(Channels.newReader(socket, StandardCharsets.UTF_8));
                    Writer out = Channels.newWriter(socket, StandardCharsets.UTF_8);
                    out.append("{\"QMP\":{}}\n").flush();
                    in.readLine();
                    out.append("{\"return\":{},\"id\":1}\n").flush();
                    in.readLine();
                }
                return null;
            });
            Thread.ofVirtual().start(vmm);
            try (QmpClient client = QmpClient.connect(path, LONG, event -> {}, () -> {})) {
                assertThatThrownBy(() -> client.execute("stop", LONG)).hasMessage("QMP connection failed");
                assertThatThrownBy(() -> client.execute("cont", LONG)).isInstanceOf(IOException.class);
            }
            vmm.get();
        }
    }
}
