package dev.vt.edge.http;

import dev.vt.edge.handoff.ClosedConnection;
import dev.vt.edge.handoff.Handoff;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiationHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One client socket. It is the first handler in its pipeline, so it sees the bytes on the wire. Runs on its loop. */
final class ClientConnection extends ChannelDuplexHandler {
    private static final Logger log = LoggerFactory.getLogger(ClientConnection.class);
    /** The fatal alert {@code unrecognized_name}, for a hostname that has no certificate yet. */
    private static final byte[] NO_CERTIFICATE = {0x15, 3, 1, 0, 2, 2, 0x70};

    private final ProxyLoop loop;
    private final ClientChannel channel;
    private final Handoff.Open handoff;
    private final long opened = System.nanoTime();
    private @Nullable Protocol protocol;
    private @Nullable ForwardingHeaders forwarding;
    private long received;
    private long sent;
    private boolean closing;
    private long closeBy;

    /** HTTP/1.1 or HTTP/2, once it is negotiated. */
    interface Protocol {
        /** Enforces the timeouts between requests. */
        void sweep(long now, boolean draining);
    }

    ClientConnection(ProxyLoop loop, ClientChannel channel, Handoff.Open handoff) {
        this.loop = loop;
        this.channel = channel;
        this.handoff = handoff;
    }

    /** @param firstBytes what the edge has already read */
    void start(ByteBuffer firstBytes) {
        channel.config().setWriteBufferWaterMark(Limits.WRITE_BUFFER);
        channel.pipeline().addLast(this);
        // Completes before it returns, because this is the loop's thread.
        EventLoop executor = loop.executor();
        executor.register(channel);
        if (!channel.isRegistered() || !channel.isActive()) {
            channel.close();
            return;
        }
        try {
            if (!isTls()) {
                protocol = Http1Client.install(this);
            } else if (!startTls()) {
                channel.writeAndFlush(Unpooled.wrappedBuffer(NO_CERTIFICATE)).addListener(done -> closeGracefully());
                return;
            }
            if (firstBytes.hasRemaining()) {
                channel.pipeline()
                        .fireChannelRead(
                                channel.alloc().buffer(firstBytes.remaining()).writeBytes(firstBytes))
                        .fireChannelReadComplete();
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            log.warn("client connection could not be set up", e);
            reset();
        }
    }

    private boolean startTls() {
        ProxyState state = loop.state();
        SslContext context = state.certificates().context(serverName());
        if (context == null
                && (state.certificates().hasChallenge(serverName())
                        || state.challengeFiles().hasChallenge(serverName()))) {
            context = PlaceholderCertificate.context();
        }
        if (context == null) {
            return false;
        }
        SslHandler tls = context.newHandler(channel.alloc());
        tls.setHandshakeTimeoutMillis(0);
        channel.pipeline().addLast(tls, new Negotiation());
        return true;
    }

    /** Installs the protocol that ALPN selected. */
    private final class Negotiation extends ApplicationProtocolNegotiationHandler {
        Negotiation() {
            super(ApplicationProtocolNames.HTTP_1_1);
        }

        @Override
        protected void configurePipeline(ChannelHandlerContext ctx, String selected) {
            protocol = selected.equals(ApplicationProtocolNames.HTTP_2)
                    ? Http2Client.install(ClientConnection.this)
                    : Http1Client.install(ClientConnection.this);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            log.debug("TLS handshake failed", cause);
            loop.requests().handshakeFailed();
            ctx.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        received += bytes.readableBytes();
        if (closing) {
            bytes.release();
        } else {
            ctx.fireChannelRead(bytes);
        }
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        sent += ((ByteBuf) message).readableBytes();
        ctx.write(message, promise);
    }

    void sweep(long now) {
        if (closing) {
            if (now - closeBy > 0) {
                channel.close();
            }
        } else if (protocol != null) {
            protocol.sweep(now, loop.state().draining());
        } else if (now - opened > Limits.HEAD_TIMEOUT) {
            reset();
        }
    }

    /** Ends the output and discards input for a while: closing with unread input would send a reset, which can overtake the response. */
    void closeGracefully() {
        if (closing || !channel.isActive()) {
            return;
        }
        closing = true;
        closeBy = System.nanoTime() + Limits.LINGER;
        channel.config().setAutoRead(true);
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            channel.shutdownOutput();
        } else {
            tls.closeOutbound().addListener(done -> channel.shutdownOutput());
        }
    }

    /**
     * Closes without a TLS {@code close_notify}, so that the client cannot mistake a truncated response for a complete
     * one.
     */
    void reset() {
        if (channel.isOpen()) {
            try {
                channel.resetOnClose();
            } catch (IOException e) {
                log.debug("client socket is closed without a reset", e);
            }
            channel.pipeline().context(this).close();
        }
    }

    ClosedConnection totals() {
        return new ClosedConnection(handoff.token(), received, sent);
    }

    /** @param routePort differs from the connection's if a trusted proxy forwards HTTPS requests to the plain port */
    ForwardingHeaders forwarding(InetAddress visitor, int routePort) {
        if (routePort != port() || !visitor.equals(client().getAddress())) {
            return new ForwardingHeaders(visitor, routePort);
        }
        if (forwarding == null) {
            forwarding = new ForwardingHeaders(client().getAddress(), port());
        }
        return forwarding;
    }

    ProxyLoop loop() {
        return loop;
    }

    ClientChannel channel() {
        return channel;
    }

    InetSocketAddress client() {
        return handoff.client();
    }

    int port() {
        return handoff.port();
    }

    /** Empty on the plain port. */
    String serverName() {
        return handoff.serverName();
    }

    boolean isTls() {
        return !serverName().isEmpty();
    }
}
