package dev.vt.edge.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;

/** The client's side of one request: an HTTP/1.1 connection or an HTTP/2 stream. Methods take ownership of buffers. */
interface Downstream {
    ClientConnection connection();

    /** Returns the channel, for flushing and for checking its write buffer. */
    Channel channel();

    /** Returns the protocol name for the access log. */
    String protocol();

    /** Writes an interim (1xx) response. */
    void writeInterim(HttpResponse response);

    /** @param response without hop-by-hop headers; its body has the length in {@code Content-Length}, or an unknown one */
    void writeHead(HttpResponse response);

    void writeBody(ByteBuf data);

    /** Writes the end of the response and flushes. */
    ChannelFuture writeEnd(ByteBuf data, HttpHeaders trailers);

    /** Sends a 101 response; from then on bodies in both directions are raw bytes. */
    void switchProtocols(HttpResponse response);

    /** Applies backpressure to the request body. */
    void setReading(boolean reading);

    /** The response has been written; the exchange makes no more calls. */
    void completed();

    /** Ends the response so that the client sees that it is incomplete. */
    void abort();
}
