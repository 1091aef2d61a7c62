package dev.vt.agent.membership;

import dev.vt.agent.link.NodeIdentity;
import dev.vt.agent.link.ServerLinks;
import dev.vt.agent.plan.NodeConditions;
import dev.vt.agent.state.StateFiles;
import dev.vt.api.node.MissingAddress;
import dev.vt.api.proto.Heartbeat;
import dev.vt.api.proto.MemberAddress;
import dev.vt.api.proto.Membership;
import dev.vt.gossip.Addresses;
import dev.vt.gossip.Gossip;
import dev.vt.gossip.GossipKey;
import dev.vt.gossip.HealthEndpoint;
import dev.vt.gossip.MemberState;
import dev.vt.gossip.PingTiming;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the membership that the servers send: connects to all servers, gossips, and serves {@code /healthz}. It opens
 * no port until a server has sent gossip keys. {@link #run} has its own thread; the other methods are thread-safe.
 */
public final class NodeMembership {
    private static final Logger log = LoggerFactory.getLogger(NodeMembership.class);
    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final Duration RESTART_CONFIRMATION = Duration.ofSeconds(2);
    /** Listing the interfaces is slow on a host with many VMs. */
    private static final Duration ADDRESS_CHECK_PERIOD = Duration.ofSeconds(10);

    private static final int MAX_GOSSIPED_SERVERS = 8;
    private static final String GOSSIP_FAILED = "gossip_failed";
    private static final String HEALTHZ_FAILED = "healthz_failed";

    /** What heartbeats report. */
    private record Status(int gossipPort, int healthPort, long keyRevision) {}

    private final NodeIdentity identity;
    private final String version;
    private final Path dataDir;
    private final ServerLinks links;
    private final NodeConditions conditions;
    private final Gossip gossip = new Gossip(Gossip.PORTS);
    private final Semaphore wake = new Semaphore(0);
    private volatile Status status = new Status(0, 0, 0);
    private volatile boolean restarting;
    private volatile boolean closed;
    private volatile Optional<MissingAddress> missingAddress = Optional.empty();
    private @Nullable HealthEndpoint health;
    private long nextAddressCheck = System.nanoTime();

    public NodeMembership(
            NodeIdentity identity, String version, Path dataDir, ServerLinks links, NodeConditions conditions) {
        this.identity = identity;
        this.version = version;
        this.dataDir = dataDir;
        this.links = links;
        this.conditions = conditions;
    }

    public void run() throws InterruptedException {
        Membership known = Memberships.load(dataDir);
        AddressWatch addresses = new AddressWatch(dataDir);
        try (gossip) {
            while (!closed) {
                List<Membership> received = links.memberships();
                Membership merged = Memberships.merge(known, received);
                if (!merged.equals(known)) {
                    known = merged;
                    save(known);
                }
                links.connect(Memberships.addresses(servers(known, received.isEmpty())));
                if (known.getGossipKeysCount() > 0) {
                    checkAddress(addresses, known);
                    participate(known);
                }
                if (wake.tryAcquire(PERIOD.toMillis(), TimeUnit.MILLISECONDS)) {
                    wake.drainPermits();
                }
            }
        } finally {
            if (health != null) {
                health.close();
                health = null;
            }
        }
    }

    /** Applies a newly received membership without delay. */
    public void wake() {
        wake.release();
    }

    /** Adds this node's ports and state to a heartbeat. */
    public Heartbeat.Builder describe(Heartbeat.Builder heartbeat) {
        Status current = status;
        return heartbeat
                .setGossipPort(current.gossipPort())
                .setHealthPort(current.healthPort())
                .setGossipKeyRevision(current.keyRevision())
                .setRestarting(restarting);
    }

    /** Returns the report for heartbeats while the host lacks the address that the cluster uses for it. */
    public Optional<MissingAddress> missingAddress() {
        return missingAddress;
    }

    /** Tells the servers that the agent is stopping while its VMs keep running, and waits briefly for their confirmation. */
    public void announceRestart() throws InterruptedException {
        restarting = true;
        log.info("restart announced confirmed_by_servers={}", links.sendConfirmedHeartbeat(RESTART_CONFIRMATION));
    }

    /** Makes {@link #run} leave the gossip pool and return. */
    public void close() {
        closed = true;
        wake();
    }

    /** A full disk must not stop gossip. */
    private void save(Membership membership) {
        try {
            Memberships.save(dataDir, membership);
        } catch (StateFiles.StateException e) {
            log.warn("cannot save the membership", e);
        }
    }

    /** @param isolated whether no server is connected, in which case those that gossip reports are tried too */
    private List<MemberAddress> servers(Membership known, boolean isolated) {
        List<MemberAddress> servers = new ArrayList<>(known.getServersList());
        if (isolated) {
            gossip.members().values().stream()
                    .filter(member -> member.state() == MemberState.ALIVE
                            && !member.grpcAddress().isEmpty())
                    .limit(MAX_GOSSIPED_SERVERS)
                    .forEach(member -> servers.add(MemberAddress.newBuilder()
                            .setId(member.id())
                            .setAddress(member.grpcAddress())
                            .build()));
        }
        return servers;
    }

    private void checkAddress(AddressWatch addresses, Membership known) {
        InetAddress advertised = InetAddress.ofLiteral(known.getAdvertisedAddress());
        boolean outdated = missingAddress
                .filter(missing -> !missing.address().equals(advertised.getHostAddress()))
                .isPresent();
        if (outdated || System.nanoTime() - nextAddressCheck >= 0) {
            nextAddressCheck = System.nanoTime() + ADDRESS_CHECK_PERIOD.toNanos();
            missingAddress = addresses.check(
                    advertised,
                    known.getGossipSeedsList().stream().findFirst().map(seed -> Addresses.parse(seed.getAddress())));
        }
    }

    private void participate(Membership known) {
        InetAddress host = InetAddress.ofLiteral(known.getAdvertisedAddress());
        int healthPort = serveHealth(host);
        gossip.reconcile(
                new Gossip.Self(identity.clusterId(), identity.nodeId(), host, version, ""),
                known.getGossipKeysList().stream()
                        .map(key -> GossipKey.decode(key.toByteArray()))
                        .toList(),
                known.getGossipSeedsList().stream()
                        .map(seed -> new Gossip.Seed(seed.getId(), Addresses.parse(seed.getAddress())))
                        .toList(),
                PingTiming.of(known.getGossipPoolSize(), known.getSpansRegions()));
        gossip.problem()
                .ifPresentOrElse(
                        problem -> conditions.set(GOSSIP_FAILED, problem), () -> conditions.clear(GOSSIP_FAILED));
        Status current = new Status(
                gossip.address().map(InetSocketAddress::getPort).orElse(0), healthPort, known.getGossipKeyRevision());
        if (!current.equals(status)) {
            status = current;
            links.sendHeartbeat();
        }
    }

    /** Returns the port, or 0 if none could be bound. */
    private int serveHealth(InetAddress host) {
        try {
            if (health == null) {
                health = HealthEndpoint.start(host, HealthEndpoint.PORTS, identity.nodeId());
                conditions.clear(HEALTHZ_FAILED);
                log.info("health endpoint started port={}", health.port());
            }
            return health.port();
        } catch (IOException e) {
            conditions.set(
                    HEALTHZ_FAILED,
                    "cannot serve /healthz, so a failure of this node is detected slowly: " + e.getMessage());
            return 0;
        }
    }
}
