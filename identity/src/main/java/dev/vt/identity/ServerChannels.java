package dev.vt.identity;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Creates gRPC channels to a server, using TLS 1.3 and the cluster CA. */
public final class ServerChannels {
    private static final int MAX_MESSAGE = 64 << 20;

    private ServerChannels() {}

    /** Creates a channel for enrollment, with the CA that the operator supplied and no client certificate. */
    static ManagedChannel anonymous(ServerAddress server, Path authority) throws IOException {
        return build(server, GrpcSslContexts.forClient().trustManager(authority.toFile()));
    }

    /** Creates a channel for renewal, without a client certificate because it may have expired. */
    static ManagedChannel anonymous(ServerAddress server, TrustedAuthorities authorities) throws IOException {
        return build(server, GrpcSslContexts.forClient().trustManager(authorities));
    }

    /**
     * Creates a mutual TLS channel for an enrolled node or edge. Each handshake uses the certificate that is active at
     * that time.
     */
    public static ManagedChannel asMember(
            ServerAddress server, TrustedAuthorities authorities, CurrentIdentity identity) throws IOException {
        return build(
                server, GrpcSslContexts.forClient().trustManager(authorities).keyManager(identity));
    }

    private static ManagedChannel build(ServerAddress server, SslContextBuilder tls) throws IOException {
        return NettyChannelBuilder.forAddress(server.host(), server.port())
                .sslContext(tls.protocols("TLSv1.3").build())
                .maxInboundMessageSize(MAX_MESSAGE)
                .keepAliveTime(20, TimeUnit.SECONDS)
                .keepAliveTimeout(10, TimeUnit.SECONDS)
                .executor(Executors.newVirtualThreadPerTaskExecutor())
                .build();
    }
}
