package dev.vt.edge.relay;

import dev.vt.api.edge.EdgeTable;
import dev.vt.edge.table.Ejection;
import dev.vt.kernel.AddressBlock;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The limits and timeouts of an edge.
 *
 * @param listenAddress the address that every listener binds
 * @param loops the number of event loops
 * @param maxSniffBytes the maximum size of a ClientHello on the wire
 * @param connectAttempts the maximum number of backends tried, including the first
 * @param staleAfter the time without a server after which backends are probed
 * @param drain how long open connections may continue when the edge stops
 * @param trustedProxies the peers whose connections start with a trusted PROXY header
 */
public record RelaySettings(
        InetAddress listenAddress,
        int loops,
        int maxSniffBytes,
        int connectAttempts,
        Times times,
        Limits limits,
        Ejection ejection,
        Duration staleAfter,
        Duration drain,
        List<AddressBlock> trustedProxies) {
    public RelaySettings {
        trustedProxies = List.copyOf(trustedProxies);
    }

    /**
     * The timeouts of a connection.
     *
     * @param hello for the complete ClientHello
     * @param connect for connecting to one backend
     * @param connectAll for all connect attempts of one connection
     * @param tlsIdle the idle timeout on a {@code tls} listener
     * @param halfClosedIdle the idle timeout after one side has closed
     */
    public record Times(
            Duration hello, Duration connect, Duration connectAll, Duration tlsIdle, Duration halfClosedIdle) {
        public static final Times STANDARD = new Times(
                Duration.ofMillis(200),
                Duration.ofSeconds(2),
                Duration.ofSeconds(5),
                Duration.ofSeconds(3600),
                Duration.ofSeconds(300));
    }

    /**
     * The connection limits.
     *
     * @param edge open connections on the edge; accepting pauses at this limit
     * @param route open connections per route
     * @param client open connections per client (an IPv6 /64 or an IPv4 address)
     * @param clientPerSecond new connections per client and second
     */
    public record Limits(int edge, int route, int client, int clientPerSecond) {
        public static final Limits STANDARD = new Limits(100_000, 10_000, 1_000, 200);
    }

    public static RelaySettings standard(InetAddress listenAddress) {
        return new RelaySettings(
                listenAddress,
                Runtime.getRuntime().availableProcessors(),
                8192,
                3,
                Times.STANDARD,
                Limits.STANDARD,
                Ejection.STANDARD,
                Duration.ofSeconds(15),
                Duration.ofSeconds(300),
                List.of());
    }

    /** Removes the per-client and per-route limits, for benchmarks and tests in which all clients share one address. */
    public RelaySettings withoutClientLimits() {
        return within(new Limits(limits.edge(), limits.edge(), Integer.MAX_VALUE, Integer.MAX_VALUE));
    }

    public RelaySettings within(Limits others) {
        return new RelaySettings(
                listenAddress,
                loops,
                maxSniffBytes,
                connectAttempts,
                times,
                others,
                ejection,
                staleAfter,
                drain,
                trustedProxies);
    }

    public RelaySettings waiting(Times others) {
        return new RelaySettings(
                listenAddress,
                loops,
                maxSniffBytes,
                connectAttempts,
                others,
                limits,
                ejection,
                staleAfter,
                drain,
                trustedProxies);
    }

    public RelaySettings trusting(List<AddressBlock> proxies) {
        return new RelaySettings(
                listenAddress,
                loops,
                maxSniffBytes,
                connectAttempts,
                times,
                limits,
                ejection,
                staleAfter,
                drain,
                proxies);
    }

    /** Returns these settings with the cluster's overrides. Client limits that were disabled locally stay disabled. */
    public RelaySettings configured(EdgeTable.@Nullable Settings cluster) {
        if (cluster == null) {
            return this;
        }
        boolean unlimited = limits.client() == Integer.MAX_VALUE;
        return new RelaySettings(
                listenAddress,
                loops,
                or(cluster.maxSniffBytes(), maxSniffBytes),
                or(cluster.connectRetries(), connectAttempts - 1) + 1,
                new Times(
                        millis(cluster.sniffTimeoutMs(), times.hello()),
                        millis(cluster.connectTimeoutMs(), times.connect()),
                        millis(cluster.connectWithinMs(), times.connectAll()),
                        seconds(cluster.tlsIdleSeconds(), times.tlsIdle()),
                        seconds(cluster.halfClosedIdleSeconds(), times.halfClosedIdle())),
                new Limits(
                        or(cluster.maxConnections(), limits.edge()),
                        unlimited ? limits.route() : or(cluster.maxConnectionsPerRoute(), limits.route()),
                        unlimited ? limits.client() : or(cluster.maxConnectionsPerClient(), limits.client()),
                        unlimited
                                ? limits.clientPerSecond()
                                : or(cluster.newConnectionsPerClient(), limits.clientPerSecond())),
                new Ejection(
                        or(cluster.ejectFailures(), ejection.failures()),
                        seconds(cluster.ejectForSeconds(), ejection.first()),
                        seconds(cluster.ejectMaxSeconds(), ejection.longest())),
                seconds(cluster.staleAfterSeconds(), staleAfter),
                seconds(cluster.drainSeconds(), drain),
                trustedProxies);
    }

    private static int or(@Nullable Integer value, int otherwise) {
        return value == null ? otherwise : value;
    }

    private static Duration millis(@Nullable Integer value, Duration otherwise) {
        return value == null ? otherwise : Duration.ofMillis(value);
    }

    private static Duration seconds(@Nullable Integer value, Duration otherwise) {
        return value == null ? otherwise : Duration.ofSeconds(value);
    }

    boolean trusts(InetAddress address) {
        for (AddressBlock block : trustedProxies) {
            if (block.contains(address)) {
                return true;
            }
        }
        return false;
    }
}
