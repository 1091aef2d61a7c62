package dev.vt.edge.http;

import io.netty.channel.Channel;
import io.netty.channel.epoll.AbstractEpollStreamChannel;
import io.netty.channel.epoll.EpollChannelConfig;
import io.netty.channel.local.LocalServerChannel;
import io.netty.channel.unix.Socket;
import java.io.IOException;

/** The channel of a TCP socket that the edge has accepted. */
final class ClientChannel extends AbstractEpollStreamChannel {
    /**
     * Netty's HTTP/2 handler treats a channel as the client side unless its parent is a server channel. This parent is
     * never bound.
     */
    private static final Channel PARENT = new LocalServerChannel();

    private final EpollChannelConfig config = new EpollChannelConfig(this) {};

    ClientChannel(int fd) {
        super(PARENT, fd);
    }

    @Override
    public EpollChannelConfig config() {
        return config;
    }

    /** Closing then sends a reset and drops unsent data. */
    void resetOnClose() throws IOException {
        ((Socket) fd()).setSoLinger(0);
    }
}
