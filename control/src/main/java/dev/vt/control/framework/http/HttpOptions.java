package dev.vt.control.framework.http;

import java.net.InetSocketAddress;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the HTTP server.
 *
 * @param listen port 0 selects a free port
 * @param tls null serves plain HTTP, which {@code ServerMain} allows on loopback only
 * @param towardsServers trusts the other servers of the cluster, for forwarding; null uses plain HTTP
 * @param streamLifetime the maximum duration of a stream
 * @param drain how long shutdown waits for running calls
 * @param timeouts the timeouts for slow clients
 */
public record HttpOptions(
        InetSocketAddress listen,
        @Nullable SSLContext tls,
        @Nullable SSLContext towardsServers,
        Duration streamLifetime,
        Duration drain,
        HttpLimits limits,
        HttpObserver observer,
        ClientTimeouts timeouts) {
    public static HttpOptions plain(InetSocketAddress listen) {
        return new HttpOptions(
                listen,
                null,
                null,
                Duration.ofHours(1),
                Duration.ofSeconds(5),
                HttpLimits.DEFAULT,
                HttpObserver.NONE,
                ClientTimeouts.DEFAULT);
    }

    /** @param servers trusts the other servers of the cluster */
    public HttpOptions withTls(SSLContext context, SSLContext servers) {
        return new HttpOptions(listen, context, servers, streamLifetime, drain, limits, observer, timeouts);
    }

    public HttpOptions withLimits(HttpLimits other) {
        return new HttpOptions(listen, tls, towardsServers, streamLifetime, drain, other, observer, timeouts);
    }

    public HttpOptions withObserver(HttpObserver other) {
        return new HttpOptions(listen, tls, towardsServers, streamLifetime, drain, limits, other, timeouts);
    }

    public HttpOptions withTimeouts(ClientTimeouts other) {
        return new HttpOptions(listen, tls, towardsServers, streamLifetime, drain, limits, observer, other);
    }
}
