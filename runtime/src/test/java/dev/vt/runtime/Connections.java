package dev.vt.runtime;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Both ends of a connection between two nodes. */
public record Connections(ByteChannelPair near, ByteChannelPair far) implements AutoCloseable {
    public static Connections open() throws IOException {
        Path directory = Files.createTempDirectory("vt-connection");
        Path path = directory.resolve("s");
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(java.net.UnixDomainSocketAddress.of(path));
            UnixChannel near = UnixChannel.connect(path);
            return new Connections(near, new UnixChannel(server.accept()));
        } finally {
            Files.deleteIfExists(path);
            Files.delete(directory);
        }
    }

    @Override
    public void close() throws IOException {
        near.close();
        far.close();
    }
}
