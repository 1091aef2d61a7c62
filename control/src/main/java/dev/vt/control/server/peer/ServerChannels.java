package dev.vt.control.server.peer;

import dev.vt.control.crypto.ca.ServerIdentity;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.URI;

/** Opens connections to other servers, with mutual TLS. */
final class ServerChannels {
    /** A host that is down does not refuse the connection; it never responds. */
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    private ServerChannels() {}

    /** Opens a channel, which the caller must close. */
    static ManagedChannel open(URI address, ServerIdentity self) throws IOException {
        String host = address.getHost().replaceAll("[\\[\\]]", "");
        return NettyChannelBuilder.forAddress(host, address.getPort())
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .sslContext(GrpcSslContexts.forClient()
                        .trustManager(self.authorities())
                        .keyManager(self.key(), self.certificate(), self.authority())
                        .protocols("TLSv1.3")
                        .build())
                .build();
    }
}
