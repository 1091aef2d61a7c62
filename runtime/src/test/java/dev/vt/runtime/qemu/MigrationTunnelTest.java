package dev.vt.runtime.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.kernel.Json;
import dev.vt.runtime.Connections;
import dev.vt.runtime.UnixChannel;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MigrationTunnelTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @TempDir
    Path directory;

    @Test
    void aConnectionHereReachesTheSameServiceThere() throws Exception {
        Path here = Files.createDirectory(directory.resolve("here"));
        Path there = Files.createDirectory(directory.resolve("there"));
        byte[] sent = new byte[3 << 20];
        new Random(7).nextBytes(sent);
        try (Connections connection = Connections.open();
                MigrationTunnel near = new MigrationTunnel(connection.near(), here, -1);
                MigrationTunnel far = new MigrationTunnel(connection.far(), there, -1);
                ServerSocketChannel qemu = StateFiles.listen(there.resolve("memory"), -1)) {
            near.offer(MigrationTunnel.Service.MEMORY);
            try (UnixChannel client = UnixChannel.connect(here.resolve("memory"));
                    UnixChannel server = new UnixChannel(qemu.accept())) {
                Thread.ofVirtual().start(() -> {
                    try {
                        client.output().write(sent);
                    } catch (IOException e) {
                        throw new IllegalStateException(e);
                    }
                });
                assertThat(server.input().readNBytes(sent.length)).isEqualTo(sent);
                server.output().write(new byte[] {1, 2});
                assertThat(client.input().readNBytes(2)).containsExactly(1, 2);
            }
            far.sendMessage(Json.object().put("state", "ready"));
            assertThat(near.await(TIMEOUT).path("state").asText()).isEqualTo("ready");
            assertThat(near.sent()).isGreaterThanOrEqualTo(sent.length);
        }
    }

    /** Malformed frames: too long, negative length, invalid JSON, unknown service, unknown type, and truncated. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "000000100001",
                "0000ffffffff",
                "0000000000017b",
                "01000000000107",
                "010000000000",
                "090000000000",
                "0000000000",
                ""
            })
    void aMalformedFrameFailsTheTunnel(String hex) throws Exception {
        try (Connections connection = Connections.open();
                MigrationTunnel tunnel = new MigrationTunnel(connection.near(), directory, -1)) {
            connection.far().output().write(HexFormat.of().parseHex(hex));
            connection.far().close();
            assertThatThrownBy(() -> tunnel.await(TIMEOUT)).isInstanceOf(IOException.class);
            assertThatThrownBy(tunnel::check).isInstanceOf(IOException.class);
        }
    }
}
