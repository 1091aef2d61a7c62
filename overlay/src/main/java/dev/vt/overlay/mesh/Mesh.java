package dev.vt.overlay.mesh;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.OwnKey;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import dev.vt.overlay.host.HostSetting;
import dev.vt.overlay.host.HostState;
import dev.vt.overlay.wireguard.DeviceChange;
import dev.vt.overlay.wireguard.DeviceChange.PeerChange;
import dev.vt.overlay.wireguard.DeviceState;
import dev.vt.overlay.wireguard.DeviceState.PeerState;
import dev.vt.overlay.wireguard.KeyPair;
import dev.vt.overlay.wireguard.Peer;
import dev.vt.overlay.wireguard.PublicKey;
import dev.vt.overlay.wireguard.WireGuard;
import dev.vt.overlay.wireguard.WireGuardException;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.host.HostCommand.CommandException;
import dev.vt.runtime.host.NetworkNamespace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles a node's WireGuard device with its plan. Only the thread in {@link #run} creates and configures the device; any thread
 * may call {@link #desire} and {@link #views}. A node without peers has no device.
 */
public final class Mesh implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Mesh.class);
    private static final long MAX_BACKOFF_FACTOR = 30;

    private final Settings settings;
    private final WireGuard device;
    private final Keys keys;
    private final Clock clock;
    private final RandomGenerator random;
    private final LongSupplier planCursor;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Map<PublicKey, EndpointChoice> choices = new HashMap<>();

    private @Nullable NodeNetwork wanted;
    private @Nullable NodeNetwork lastSeen;
    private @Nullable NodeNetwork applied;
    private Set<PublicKey> inUse = Set.of();
    private int failures;
    private volatile @Nullable String problem;
    private volatile Status published = Status.NOTHING;
    private volatile List<HostSetting> hostSettings = List.of();
    private volatile @Nullable MeshEcho echo;
    private final List<Thread> echoThreads = new ArrayList<>();
    private final AtomicLong repairs = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();
    private boolean closed;

    /**
     * The local settings of the mesh.
     *
     * @param device the interface name
     * @param group the interface group (ip-link(8)), by which the packet filter identifies it
     * @param echoPort the UDP port of the echo, the same on all nodes
     * @param period the reconcile interval; a crashed {@code wireguard-go} is restarted within it
     */
    public record Settings(String device, int group, int echoPort, Duration period) {
        public static Settings of(String device, int group) {
            return new Settings(device, group, MeshEcho.PORT, Duration.ofSeconds(1));
        }
    }

    /** Provides this node's key. It has two during a rotation. */
    @FunctionalInterface
    public interface Keys {
        /** Returns the key that is active now. */
        KeyPair activeKey(@Nullable OwnKey wanted, Instant now);
    }

    private record Status(List<Row> rows, PeerHealth.Limits limits) {
        static final Status NOTHING = new Status(List.of(), new PeerHealth.Limits(1, 1));
    }

    private record Row(String nodeId, Ipv6Prefix address, Optional<PeerState> peer) {}

    /** @param planCursor returns the id of the last event that the active plan reflects, which is sent to peers */
    public Mesh(
            Settings settings,
            WireGuard device,
            Keys keys,
            Clock clock,
            RandomGenerator random,
            LongSupplier planCursor) {
        this.settings = settings;
        this.device = device;
        this.keys = keys;
        this.clock = clock;
        this.random = random;
        this.planCursor = planCursor;
    }

    /** Returns {@code kernel} or {@code userspace}. */
    public String kind() {
        return device.kind();
    }

    /** Sets the desired network, which must have passed {@link MeshRules}. */
    public void desire(NodeNetwork network) {
        lock.lock();
        try {
            wanted = network;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Reconciles until closed or interrupted. Failures are retried with backoff. */
    public void run() throws InterruptedException {
        while (true) {
            NodeNetwork network = next();
            if (network == null) {
                return;
            }
            try {
                reconcile(network);
                problem = null;
                failures = 0;
            } catch (WireGuardException | CommandException | IOException e) {
                if (failures == 0) {
                    log.warn("could not configure the overlay device device={}", settings.device(), e);
                }
                problem = String.valueOf(e.getMessage());
                failures++;
                errors.incrementAndGet();
                applied = null;
            }
        }
    }

    /** Waits for a new plan or the end of the period, and returns the desired network. Returns null once closed. */
    private @Nullable NodeNetwork next() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            NodeNetwork before = lastSeen;
            long left = Math.min(pause().toNanos(), untilSwitch(before));
            while (!closed && (wanted == null || (wanted.equals(before) && left > 0))) {
                if (wanted == null) {
                    changed.await();
                } else {
                    left = changed.awaitNanos(left);
                }
            }
            lastSeen = wanted;
            return closed ? null : wanted;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the time until the next key switch. All nodes switch at the same moment, to minimize the interruption.
     */
    private long untilSwitch(@Nullable NodeNetwork network) {
        return network == null
                ? Long.MAX_VALUE
                : PeerKeys.nextSwitch(network, clock.instant())
                        .map(wait -> wait.toNanos())
                        .orElse(Long.MAX_VALUE);
    }

    /** Returns the reconcile interval, with bounded exponential backoff after failures. */
    private Duration pause() {
        return settings.period().multipliedBy(Math.min(MAX_BACKOFF_FACTOR, 1L << Math.min(failures, 16)));
    }

    /** Returns the error of the last reconciliation, or empty if it succeeded. */
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    private void reconcile(NodeNetwork network) throws InterruptedException, IOException {
        boolean newPlan = !network.equals(applied);
        if (network.peers().isEmpty()) {
            if (newPlan) {
                hostSettings = List.of();
                device.remove();
                stopEcho();
                published = Status.NOTHING;
                applied = network;
            }
            return;
        }
        boolean made = device.ensure(network.settings().mtu());
        if (made || newPlan) {
            route(network);
        }
        DeviceState state = device.state();
        Instant now = clock.instant();
        List<Peer> peers = peers(network, state, now);
        DeviceChange change = PeerReconciliation.changes(
                keys.activeKey(network.key(), now), network.settings().wireguardPort(), peers, state);
        device.apply(change);
        Set<PublicKey> valid = peers.stream().map(Peer::key).collect(Collectors.toSet());
        boolean switched = !valid.equals(inUse) || change.key().isPresent();
        inUse = valid;
        if (!change.isEmpty()) {
            log.info(
                    "overlay device updated device={} peers={} removed_or_put={} new_plan={}",
                    settings.device(),
                    network.peers().size(),
                    change.peers().size(),
                    newPlan);
            if (!newPlan && !made && !switched && isRepair(change)) {
                repairs.incrementAndGet();
            }
        }
        publish(network, change.isEmpty() ? state : device.state(), now);
        startEcho(network);
        applied = network;
    }

    /** Trying the next endpoint does not count as a repair. */
    private static boolean isRepair(DeviceChange change) {
        return change.port().isPresent()
                || change.peers().stream()
                        .anyMatch(peer -> !(peer instanceof PeerChange.Put(Peer put)
                                && put.endpoint().isPresent()));
    }

    private List<Peer> peers(NodeNetwork network, DeviceState state, Instant now) {
        Map<PublicKey, PeerState> present = new TreeMap<>();
        state.peers().forEach(peer -> present.put(peer.peer().key(), peer));
        List<Peer> out = new ArrayList<>();
        for (NodeNetwork.Peer peer : network.peers()) {
            PublicKey peerKey = PeerKeys.activeKey(peer, now);
            List<InetSocketAddress> candidates =
                    peer.endpoints().stream().map(Endpoints::parse).toList();
            Optional<PeerState> seen = Optional.ofNullable(present.get(peerKey));
            Optional<Instant> handshake = seen.flatMap(PeerState::lastHandshake);
            EndpointChoice choice =
                    choices.getOrDefault(peerKey, EndpointChoice.first(now)).next(candidates, handshake, now);
            choices.put(peerKey, choice);
            TreeSet<Ipv6Prefix> allowed = new TreeSet<>();
            peer.allowed().forEach(prefix -> allowed.add(Ipv6Prefix.parse(prefix)));
            out.add(new Peer(
                    peerKey,
                    choice.endpoint(
                            candidates, seen.flatMap(known -> known.peer().endpoint()), handshake, now),
                    allowed,
                    peer.keepaliveS()));
        }
        choices.keySet().retainAll(out.stream().map(Peer::key).toList());
        return out;
    }

    /** Routes the whole subnet through the device. Addresses on this host have more specific routes. */
    private void route(NodeNetwork network) {
        String mtu = Integer.toString(network.settings().mtu());
        HostCommand.run(List.of("ip", "link", "set", "dev", settings.device(), "mtu", mtu));
        String subnet = Subnet.parse(network.subnet()).prefix().toString();
        List<HostSetting> routing = List.of(
                new HostSetting.Group(settings.device(), settings.group()),
                new HostSetting.Up(settings.device()),
                new HostSetting.Route(settings.device(), subnet, 0, network.address(), ""));
        HostState.apply(NetworkNamespace.OWN, routing);
        hostSettings = routing;
    }

    /** Returns the settings that route the subnet through the device; empty while there is no device. */
    public List<HostSetting> hostSettings() {
        return hostSettings;
    }

    private void publish(NodeNetwork network, DeviceState state, Instant now) {
        Map<String, PeerState> byKey = new HashMap<>();
        state.peers().forEach(peer -> byKey.put(peer.peer().key().toString(), peer));
        List<Row> rows = network.peers().stream()
                .map(peer -> new Row(
                        peer.nodeId(),
                        Ipv6Prefix.parse(peer.address()),
                        Optional.ofNullable(
                                byKey.get(PeerKeys.activeKey(peer, now).toString()))))
                .toList();
        published = new Status(
                rows,
                new PeerHealth.Limits(
                        network.settings().echoMissesDegraded(),
                        network.settings().echoMissesDown()));
    }

    private void startEcho(NodeNetwork network) throws IOException {
        MeshEcho running = echo;
        if (running == null) {
            MeshEcho started =
                    new MeshEcho(Ipv6Prefix.parse(network.address()), settings.echoPort(), random, planCursor);
            running = started;
            echo = started;
            echoThreads.add(Thread.ofVirtual().name("mesh-ask").start(() -> ask(started)));
            echoThreads.add(Thread.ofVirtual().name("mesh-answer").start(() -> answer(started)));
        }
        running.usePeers(
                published.rows().stream().map(Row::address).toList(),
                Duration.ofSeconds(network.settings().echoEveryS()));
    }

    private static void ask(MeshEcho started) {
        try {
            started.ask();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void answer(MeshEcho started) {
        try {
            started.answer();
        } catch (IOException e) {
            log.error("mesh echo failed", e);
        }
    }

    private void stopEcho() throws IOException {
        if (echo != null) {
            echo.close();
            echoThreads.forEach(Thread::interrupt);
            echoThreads.clear();
            echo = null;
        }
    }

    /** Returns the current status of each peer, in the plan's order. */
    public List<PeerView> views() {
        Instant now = clock.instant();
        MeshEcho running = echo;
        Status seen = published;
        return seen.rows().stream()
                .map(row ->
                        view(row, running == null ? PeerHealth.NEW : running.health(row.address()), seen.limits(), now))
                .toList();
    }

    private static PeerView view(Row row, PeerHealth health, PeerHealth.Limits limits, Instant now) {
        Optional<Instant> handshake = row.peer().flatMap(PeerState::lastHandshake);
        return new PeerView(
                row.nodeId(),
                health.state(limits, handshake, now).name().toLowerCase(Locale.ROOT),
                health.hasReplied() ? TimeUnit.NANOSECONDS.toMicros(health.rtt().toNanos()) : null,
                health.roundTrip()
                        .smoothed()
                        .map(TimeUnit.MICROSECONDS::convert)
                        .orElse(null),
                handshake.map(at -> Duration.between(at, now).toSeconds()).orElse(null),
                row.peer()
                        .flatMap(peer -> peer.peer().endpoint())
                        .map(Object::toString)
                        .map(text -> text.startsWith("/") ? text.substring(1) : text)
                        .orElse(null),
                row.peer().map(PeerState::receivedBytes).orElse(0L),
                row.peer().map(PeerState::sentBytes).orElse(0L));
    }

    /** Returns how often an outside change to the device was reverted. */
    public long repairs() {
        return repairs.get();
    }

    /** Returns how often reconciliation failed. */
    public long errors() {
        return errors.get();
    }

    /** Stops the threads. The device stays up and continues to carry traffic. */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
            stopEcho();
        } catch (IOException e) {
            log.warn("mesh echo could not be closed", e);
        } finally {
            lock.unlock();
        }
    }
}
