package dev.vt.control.cluster.config.section;

import dev.vt.control.cluster.config.section.Key.Unit;
import dev.vt.kernel.ByteSize;
import java.time.Duration;
import java.util.List;

/**
 * Ingress at the edges.
 *
 * @param sniffTimeout the timeout for receiving a TLS ClientHello
 * @param maxSniff the maximum size of a TLS ClientHello
 * @param connectTimeout the timeout for connecting to one backend
 * @param connectRetries the number of other backends tried after a failed connection
 * @param connectWithin the total timeout for connecting to a backend, including retries
 * @param ejectFailures the number of connection failures that ejects a backend
 * @param ejectFor the initial duration of an ejection, which doubles each time
 * @param ejectMax the maximum duration of an ejection
 * @param staleAfter the time without a server connection after which an edge probes backends itself
 * @param tlsIdle the idle timeout of a TLS connection
 * @param halfClosedIdle the idle timeout of a half-closed connection
 * @param maxConnections the limit on connections per edge
 * @param maxConnectionsPerRoute the limit on connections per route
 * @param maxConnectionsPerClient the limit on connections per IPv4 address or IPv6 /64
 * @param newConnectionsPerClient the limit on new connections per second per client
 * @param drain how long open connections may continue while draining
 * @param hostnameReservation how long a released hostname stays reserved for its org
 * @param hostnameProof the proof of ownership required before a hostname is served
 * @param deniedPorts the ports that routes may not use, in addition to the ports that are always reserved
 * @param sharedPorts the ports and port ranges on which TCP and passthrough routes are served on the edges' own IPv4 addresses, and which UDP routes may use
 * @param httpPort the port on which edges accept plain HTTP, for redirects and ACME challenges
 * @param appDomain the domain under which {@code vt launch} gives web apps a hostname; empty disables this
 * @param trustedProxies the addresses and CIDR blocks of CDNs and tunnels in front of HTTP routes, whose X-Forwarded-For and X-Forwarded-Proto are believed
 */
public record EdgeSection(
        @Key(value = 200, min = 10, max = 60000, unit = Unit.MS)
        Duration sniffTimeout,

        @Key(value = 8192, min = 1024, max = 16384) ByteSize maxSniff,

        @Key(value = 2000, min = 100, max = 60000, unit = Unit.MS)
        Duration connectTimeout,

        @Key(value = 2, max = 10) int connectRetries,

        @Key(value = 5000, min = 100, max = 120000, unit = Unit.MS)
        Duration connectWithin,

        @Key(value = 3, min = 1, max = 100) int ejectFailures,

        @Key(value = 5, min = 1, max = 600, unit = Unit.SECONDS)
        Duration ejectFor,

        @Key(value = 60, min = 1, max = 3600, unit = Unit.SECONDS)
        Duration ejectMax,

        @Key(value = 15, min = 5, max = 3600, unit = Unit.SECONDS)
        Duration staleAfter,

        @Key(value = 3600, min = 10, max = 86400, unit = Unit.SECONDS)
        Duration tlsIdle,

        @Key(value = 300, min = 10, max = 86400, unit = Unit.SECONDS)
        Duration halfClosedIdle,

        @Key(value = 100000, min = 100, max = 10000000) int maxConnections,

        @Key(value = 10000, min = 10, max = 10000000) int maxConnectionsPerRoute,

        @Key(value = 1000, min = 1, max = 1000000) int maxConnectionsPerClient,

        @Key(value = 200, min = 1, max = 1000000) int newConnectionsPerClient,

        @Key(value = 300, max = 3600, unit = Unit.SECONDS) Duration drain,

        @Key(value = 24, max = 720, unit = Unit.HOURS) Duration hostnameReservation,

        @Key(
                words = "off",
                oneOf = {"off", "txt"})
        String hostnameProof,

        @Key(min = 1, max = 65535) List<Integer> deniedPorts,

        @Key(
                words = {"443", "1024-65535"},
                form = "[0-9]{1,5}(-[0-9]{1,5})?")
        List<String> sharedPorts,

        @Key(value = 80, min = 1, max = 65535) int httpPort,
        @Key(words = "", form = ".{0,180}") String appDomain,
        @Key(form = "[0-9A-Fa-f:.]{2,45}(/[0-9]{1,3})?") List<String> trustedProxies) {
    public EdgeSection {
        deniedPorts = List.copyOf(deniedPorts);
        sharedPorts = List.copyOf(sharedPorts);
        trustedProxies = List.copyOf(trustedProxies);
    }
}
