package dev.vt.runtime.qemu;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.UnixChannel;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test acts as the VMM. */
class SerialPortTest {
    @TempDir
    Path directory;

    private ServerSocketChannel server;
    private UnixChannel guest;
    private SerialPort port;

    @BeforeEach
    void connect() throws Exception {
        Path socket = directory.resolve("serial");
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(socket));
        port = SerialPort.open(socket);
        guest = new UnixChannel(server.accept());
    }

    @AfterEach
    void close() throws Exception {
        port.close();
        guest.close();
        server.close();
    }

    @Test
    void aTerminalReceivesUndeliveredOutputAndSendsInput() throws Exception {
        guest.output().write("login: ".getBytes(US_ASCII));
        try (ByteChannelPair terminal = port.terminal()) {
            assertThat(terminal.input().readNBytes(7)).asString().isEqualTo("login: ");
            terminal.output().write("root".getBytes(US_ASCII));
            assertThat(guest.input().readNBytes(4)).asString().isEqualTo("root");
        }
        guest.output().write("# ".getBytes(US_ASCII));
        try (ByteChannelPair next = port.terminal()) {
            assertThat(next.input().readNBytes(2)).asString().isEqualTo("# ");
        }
        assertThat(port.newest()).asString().isEqualTo("login: # ");
    }

    /** The guest keeps writing without a reader, and its final output is available after it exits. */
    @Test
    void keepsTheNewestAndHoldsNoGuestUp() throws Exception {
        byte[] much = new byte[QemuCommand.CONSOLE_BYTES * 4];
        Arrays.fill(much, (byte) '.');
        guest.output().write(much);
        guest.output().write("bye".getBytes(US_ASCII));
        guest.close();
        try (ByteChannelPair terminal = port.terminal()) {
            byte[] rest = terminal.input().readAllBytes();
            assertThat(rest).hasSizeLessThanOrEqualTo(much.length + 3);
            assertThat(new String(rest, US_ASCII)).endsWith(".bye");
        }
        assertThat(port.newest()).hasSize(QemuCommand.CONSOLE_BYTES);
    }
}
