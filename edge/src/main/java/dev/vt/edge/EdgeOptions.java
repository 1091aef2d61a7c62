package dev.vt.edge;

import dev.vt.identity.ServerAddress;
import dev.vt.kernel.AddressBlock;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The validated options of {@code vt edge run}.
 *
 * @param servers gRPC addresses of the servers, tried in turn before those that the edge has learned
 * @param listenAddress the address that listeners bind
 * @param adminAddress the address for metrics and health checks; port 0 selects a free port, which is written to
 *     {@code admin.json}
 * @param unreadyTime the delay between reporting not ready and closing the listeners, so that load balancers notice
 * @param drainTime how long open connections may continue after that; empty to use the cluster setting
 * @param clientLimits whether connections are limited per client
 * @param accessLog whether connections are logged
 * @param truncateAddresses whether the access log records only the client's network prefix
 * @param trustedProxies the addresses whose PROXY headers are trusted
 * @param probes whether backends are always probed, not only while no server is connected
 * @param pidFile names the serving process; a new process takes over from the one that it names
 * @param challengeDir holds responses to ACME challenges of a server on this host
 */
public record EdgeOptions(
        Path dataDir,
        List<ServerAddress> servers,
        InetAddress listenAddress,
        InetSocketAddress adminAddress,
        Duration unreadyTime,
        Optional<Duration> drainTime,
        boolean clientLimits,
        boolean accessLog,
        boolean truncateAddresses,
        List<AddressBlock> trustedProxies,
        boolean probes,
        Optional<Path> pidFile,
        Optional<Path> challengeDir) {
    public EdgeOptions {
        servers = List.copyOf(servers);
        trustedProxies = List.copyOf(trustedProxies);
    }
}
