package dev.vt.control.fleet.gossip;

import dev.vt.control.cluster.health.ServiceFeature;
import dev.vt.control.cluster.membership.ServerAddresses;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.fleet.liveness.Liveness;
import dev.vt.gossip.Gossip;
import dev.vt.gossip.GossipMember;
import dev.vt.gossip.HealthProbe;
import dev.vt.gossip.MemberState;
import dev.vt.gossip.PingTiming;
import dev.vt.gossip.ProbeResult;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gossips and probes on behalf of this server. One thread maintains the membership, and may wait for the database or
 * DNS. A second one, which waits for nothing, feeds {@link Liveness} and starts each probe on a virtual thread.
 */
final class ServerGossip {
    private static final Logger log = LoggerFactory.getLogger(ServerGossip.class);
    private static final Duration RECONCILE = Duration.ofSeconds(2);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    /** Outlasts one lost SYN, which is repeated after a second. */
    private static final Duration WIDE_AREA_PROBE_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);

    private final Gossip gossip = new Gossip(Gossip.PORTS);
    private final String serverId;
    private final Rosters rosters;
    private final Liveness liveness;
    private final CountDownLatch closing = new CountDownLatch(1);
    private volatile boolean started;

    ServerGossip(String serverId, Rosters rosters, Liveness liveness) {
        this.serverId = serverId;
        this.rosters = rosters;
        this.liveness = liveness;
    }

    /** @param host the name or address that this server advertises; may be a wildcard */
    AutoCloseable start(String host) {
        started = true;
        Thread.ofVirtual().name("node-probes").start(() -> repeat(Liveness.TICK, this::observe));
        Thread member = Thread.ofVirtual().name("gossip").start(() -> {
            try (gossip) {
                repeat(RECONCILE, () -> reconcile(host));
            }
        });
        return () -> {
            closing.countDown();
            member.join(STOP_TIMEOUT);
        };
    }

    boolean isStarted() {
        return started;
    }

    /** Returns the member, for reading only. */
    Gossip member() {
        return gossip;
    }

    /** Returns the address that this server advertises if no interface of its machine has it, which is normal behind NAT. */
    Optional<InetAddress> missingAddress() {
        return gossip.address().map(InetSocketAddress::getAddress).filter(address -> {
            try {
                return !address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) == null;
            } catch (SocketException e) {
                log.debug("cannot list the network interfaces", e);
                return false;
            }
        });
    }

    /** Returns the gossip addresses that the nodes have reported to this server. */
    List<Gossip.Seed> nodeSeeds(Roster roster) {
        List<Gossip.Seed> seeds = new ArrayList<>();
        roster.nodes().forEach((id, address) -> {
            int port = liveness.signals(id).report().gossipPort();
            if (port != 0) {
                seeds.add(new Gossip.Seed(id, new InetSocketAddress(address, port)));
            }
        });
        return seeds;
    }

    private void repeat(Duration interval, Runnable step) {
        try {
            do {
                try {
                    step.run();
                } catch (RuntimeException e) {
                    log.warn(
                            "failure detection step failed, retrying task={}",
                            Thread.currentThread().getName(),
                            e);
                }
            } while (!closing.await(interval.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void observe() {
        liveness.tick();
        Map<String, GossipMember> members = gossip.members();
        rosters.knownNodes().forEach((id, address) -> {
            GossipMember member = members.get(id);
            liveness.gossiped(id, member == null ? MemberState.UNKNOWN : member.state());
            if (liveness.startProbe(id)) {
                Thread.ofVirtual().start(() -> probe(id, address));
            }
        });
    }

    private void probe(String nodeId, InetAddress address) {
        ProbeResult result = ProbeResult.UNKNOWN;
        try {
            int port = liveness.signals(nodeId).report().healthPort();
            result = HealthProbe.probe(
                    new InetSocketAddress(address, port),
                    nodeId,
                    rosters.knownToSpanRegions() ? WIDE_AREA_PROBE_TIMEOUT : PROBE_TIMEOUT);
        } finally {
            liveness.probed(nodeId, result);
        }
    }

    private void reconcile(String host) {
        Roster roster = rosters.get();
        KeyRing ring = roster.ring();
        if (ring == null) {
            return;
        }
        List<Gossip.Seed> seeds = nodeSeeds(roster);
        String grpcAddress = "";
        for (Servers.Server server : roster.servers()) {
            Optional<ServerAddresses> addresses = server.addresses();
            if (addresses.isPresent() && server.id().equals(serverId)) {
                grpcAddress = addresses.get().grpc().getAuthority();
            } else if (addresses.isPresent()) {
                resolve(addresses.get().grpc().getHost())
                        .ifPresent(address -> Gossip.PORTS.stream()
                                .filter(port -> port != 0)
                                .forEach(port ->
                                        seeds.add(new Gossip.Seed(server.id(), new InetSocketAddress(address, port)))));
            }
        }
        Gossip.Self self = new Gossip.Self(
                roster.clusterId(), serverId, ownAddress(host, roster), ServiceFeature.VERSION, grpcAddress);
        gossip.reconcile(self, ring.keys(), seeds, PingTiming.of(roster.size(), roster.spansRegions()));
    }

    /** Prefers the advertised address. Without a usable one, takes the local address of the route to a node. */
    private InetAddress ownAddress(String host, Roster roster) {
        return resolve(host)
                .filter(address -> !address.isAnyLocalAddress() && !address.isLoopbackAddress())
                .or(() -> roster.nodes().values().stream()
                        .min(Comparator.comparing(InetAddress::isLoopbackAddress))
                        .flatMap(ServerGossip::addressTowards))
                .or(() -> gossip.address().map(InetSocketAddress::getAddress))
                .orElse(InetAddress.getLoopbackAddress());
    }

    /** Connecting a datagram socket selects a route and sends nothing. */
    private static Optional<InetAddress> addressTowards(InetAddress peer) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(peer, Gossip.PORTS.getFirst()));
            return Optional.of(socket.getLocalAddress());
        } catch (SocketException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    private static Optional<InetAddress> resolve(String host) {
        try {
            return Optional.of(InetAddress.getByName(host));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }
}
