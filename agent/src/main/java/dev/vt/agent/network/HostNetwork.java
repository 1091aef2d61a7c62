package dev.vt.agent.network;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.agent.actor.Supervisor;
import dev.vt.agent.network.NetworkRepairs.Part;
import dev.vt.agent.plan.NodeConditions;
import dev.vt.agent.sleep.SleepNetwork;
import dev.vt.api.node.NodeNetwork;
import dev.vt.identity.ServerAddress;
import dev.vt.kernel.Json;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import dev.vt.overlay.filter.FilterScope;
import dev.vt.overlay.filter.IptablesExemption;
import dev.vt.overlay.filter.PacketFilter;
import dev.vt.overlay.filter.TapGuard;
import dev.vt.overlay.host.HostSetting;
import dev.vt.overlay.host.HostState;
import dev.vt.overlay.lan.HostLinks;
import dev.vt.overlay.lan.LanPorts;
import dev.vt.overlay.mesh.Mesh;
import dev.vt.overlay.mesh.NearestRegions;
import dev.vt.overlay.mesh.PeerView;
import dev.vt.overlay.segment.Segments;
import dev.vt.overlay.translate.Translator;
import dev.vt.overlay.translate.Uplink;
import dev.vt.overlay.wireguard.KernelWireGuard;
import dev.vt.overlay.wireguard.UserspaceWireGuard;
import dev.vt.overlay.wireguard.WireGuard;
import dev.vt.runtime.host.HostCommand.CommandException;
import dev.vt.runtime.host.NetworkNamespace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the plan's network configuration to this host: packet filter, translator, DNS and WireGuard mesh. {@link #apply} returns
 * once the filter is active, so no instance of the plan starts unfiltered. {@link RepairLoop}
 * retries failures and reverts outside changes. Closing leaves the configuration in place, because instances outlive
 * the agent.
 */
public final class HostNetwork implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HostNetwork.class);
    private static final long REGION_ORDER_SECONDS = 1;
    private static final long ALIAS_WAIT_SECONDS = 2;

    private final NodeConditions conditions;
    private final Optional<Mesh> mesh;
    private final Optional<OverlayKeys> keys;
    private final PacketFilter filter;
    private final FirewallCoexistence firewall;
    private final TapGuard guard;
    private final Translator translator;
    private final Segments segments;
    private final GuestLinks guests;
    private final NetworkRepairs repairs;
    private final NetworkReadings readings;
    private final NodeDns dns = new NodeDns(this::alias);
    private final ReentrantLock lock = new ReentrantLock(true);
    private final Condition closing = lock.newCondition();
    private @Nullable NodeNetwork wanted;
    private long revision;
    private boolean translating;
    private Optional<String> nodeAddress = Optional.empty();
    private @Nullable Uplink uplink;
    private volatile boolean isolated;
    private volatile @Nullable HostLinks links;
    private boolean closed;

    /**
     * @param keys this node's WireGuard keys; empty if it was enrolled without one and has no peers
     * @param device the interface name of the mesh
     * @param servers the servers that this node dials, which instances must never reach
     * @param planCursor returns the id of the last event that the active plan reflects
     */
    public HostNetwork(
            String nodeId,
            Optional<OverlayKeys> keys,
            String device,
            Path runDir,
            List<ServerAddress> servers,
            LongSupplier planCursor,
            NodeConditions conditions) {
        this.conditions = conditions;
        FilterScope scope = FilterScope.of(nodeId);
        this.filter = new PacketFilter(NetworkNamespace.OWN, scope, addresses(servers));
        this.guard = new TapGuard(NetworkNamespace.OWN, scope);
        this.guests = new GuestLinks(nodeId, guard, this::isIsolated);
        this.repairs = new NetworkRepairs(conditions, Clock.systemUTC());
        this.readings = new NetworkReadings(filter, guard);
        this.firewall = new FirewallCoexistence(nodeId, conditions);
        this.keys = keys;
        this.translator = translator(nodeId, runDir);
        this.segments = new Segments(NetworkNamespace.OWN, nodeId, guard);
        this.mesh = keys.map(own -> new Mesh(
                Mesh.Settings.of(device, scope.meshGroup()),
                device(device, runDir),
                own,
                Clock.systemUTC(),
                new SecureRandom(),
                planCursor));
    }

    /** Resolves the servers' addresses. A name that does not resolve does not prevent start-up. */
    private static List<String> addresses(List<ServerAddress> servers) {
        List<String> out = new ArrayList<>();
        for (ServerAddress server : servers) {
            try {
                for (InetAddress address : InetAddress.getAllByName(server.host())) {
                    out.add(address.getHostAddress());
                }
            } catch (UnknownHostException e) {
                log.warn(
                        "could not resolve server name, instances are not blocked from reaching it server={}",
                        server,
                        e);
            }
        }
        return out;
    }

    private static Translator translator(String nodeId, Path runDir) {
        String device = "vn" + nodeId.substring(Math.max(0, nodeId.length() - 11));
        FilterScope scope = FilterScope.of(nodeId);
        return new Translator(NetworkNamespace.OWN, device, scope.translatorGroup(), scope.translatorPrefix(), runDir);
    }

    private static WireGuard device(String device, Path runDir) {
        return KernelWireGuard.isAvailable(NetworkNamespace.OWN, "vtwgprobe")
                ? new KernelWireGuard(NetworkNamespace.OWN, device)
                : new UserspaceWireGuard(NetworkNamespace.OWN, device, runDir);
    }

    /** Enables forwarding and assigns the node's overlay address to the host. Call it before {@link #start}. */
    public void prepareHost(Optional<String> address) {
        nodeAddress = address;
        try {
            restoreRouting();
        } catch (CommandException e) {
            log.warn("could not enable forwarding or set the node address", e);
        }
    }

    public GuestLinks guests() {
        return guests;
    }

    /** Returns how often each part of the configuration was restored after an outside change. */
    public Map<String, Long> repairCounts() {
        return repairs.counts();
    }

    /** @return the threads that were started, which the caller interrupts after {@link #close} */
    public List<Thread> start(Supervisor supervisor, SleepNetwork sleeping) {
        readLinks();
        List<Thread> threads = new ArrayList<>();
        mesh.ifPresent(own -> threads.add(supervisor.start(
                "mesh", own::run, () -> conditions.set("agent_internal", "the overlay mesh reconciler failed"))));
        threads.add(supervisor.start(
                "network-repair",
                () -> RepairLoop.run(this, sleeping),
                () -> conditions.set("agent_internal", "the network repair task failed")));
        threads.add(supervisor.start(
                "region-order",
                this::followDistances,
                () -> conditions.set("agent_internal", "the task that orders regions failed")));
        return threads;
    }

    private void readLinks() {
        try {
            links = LanPorts.links(NetworkNamespace.OWN);
        } catch (CommandException e) {
            log.warn("could not list the host's interfaces", e);
        }
    }

    /** Returns the interfaces that bridged networks can use, as of the last repair. */
    public Optional<HostLinks> links() {
        return Optional.ofNullable(links);
    }

    /** Returns whether a plan's packet filter is active. Instances must not start before that. */
    public boolean isIsolated() {
        return isolated;
    }

    /** @param cursor the id of the last event that the plan reflects */
    public void apply(NodeNetwork network, long cursor) {
        lock.lock();
        try {
            NodeNetwork ordered = nearestFirst(network);
            wanted = ordered;
            revision = cursor;
            enforce(ordered, cursor);
        } finally {
            lock.unlock();
        }
        keys.ifPresent(own -> own.prepare(network.key()));
        mesh.ifPresent(own -> own.desire(network));
    }

    private NodeNetwork nearestFirst(NodeNetwork network) {
        List<NodeNetwork.Region> previous = wanted == null ? List.of() : wanted.regions();
        return network.withRegions(NearestRegions.order(
                network.regions(), previous, mesh.map(Mesh::views).orElse(List.of())));
    }

    /** Redirects process addresses when the order of the other regions changes, until closed. */
    private void followDistances() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!closed) {
                closing.await(REGION_ORDER_SECONDS, TimeUnit.SECONDS);
                NodeNetwork network = wanted;
                if (closed || network == null || network.regions().isEmpty()) {
                    continue;
                }
                NodeNetwork ordered = nearestFirst(network);
                if (!ordered.regions().equals(network.regions())) {
                    log.info(
                            "order of regions changed regions={}",
                            ordered.regions().stream()
                                    .map(NodeNetwork.Region::name)
                                    .toList());
                    wanted = ordered;
                    enforce(ordered, revision);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Restores what other programs have changed, the filters first. */
    void repair(SleepNetwork sleeping) throws InterruptedException {
        withPlan(network -> {
            if (repairs.attempt(Part.PACKET_FILTER, () -> restoreFilter(network))) {
                repairs.attempt(Part.IPTABLES, firewall::repair);
            }
            repairs.attempt(Part.VM_NETWORKS, () -> {
                segments.forget();
                return segments.apply(network.segments(), network.address());
            });
            guests.repair(repairs);
            repairs.attempt(Part.TRANSLATOR, () -> restoreTranslator(network));
            repairs.attempt(Part.ROUTING, this::restoreRouting);
            repairs.attempt(Part.SLEEP_ROUTES, sleeping::repair);
        });
    }

    private List<String> restoreFilter(NodeNetwork network) {
        if (filter.isLoaded()) {
            return List.of();
        }
        filter.forget();
        try {
            filter.apply(network, uplink == null ? detectUplink(network) : uplink, revision);
        } catch (CommandException e) {
            isolated = false;
            throw e;
        }
        isolated = true;
        return List.of("table inet");
    }

    private List<String> restoreTranslator(NodeNetwork network) throws IOException {
        if (!translating || translator.isRunning()) {
            return List.of();
        }
        translating = translate(network);
        return translating ? List.of("tayga") : List.of();
    }

    private List<String> restoreRouting() {
        // Before the snapshot, because the mesh has its own thread.
        List<HostSetting> ofMesh = mesh.map(Mesh::hostSettings).orElse(List.of());
        HostState host = HostState.read(NetworkNamespace.OWN);
        List<HostSetting> settings = new ArrayList<>(NodeRouting.forwarding(host));
        nodeAddress.map(HostSetting.Address::loopback).ifPresent(settings::add);
        Stream.of(dns.hostSettings(), ofMesh, translator.hostSettings(), segments.hostSettings())
                .forEach(settings::addAll);
        return host.restore(settings);
    }

    /** Retries what has failed, follows changes of the uplink, and reads the counters. */
    void refresh() throws InterruptedException {
        withPlan(network -> {
            dns.forget();
            readLinks();
            detectUplink(network);
            enforce(network, revision);
            readings.read(network);
        });
    }

    private void withPlan(Consumer<NodeNetwork> action) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (!closed && wanted != null) {
                action.accept(wanted);
            }
        } finally {
            lock.unlock();
        }
    }

    private void enforce(NodeNetwork network, long cursor) {
        Uplink current = uplink == null ? detectUplink(network) : uplink;
        try {
            filter.apply(network, current, cursor);
            isolated = true;
            conditions.clear("isolation_failed");
            firewall.apply(network);
        } catch (CommandException e) {
            // Running instances stay behind the old table. Without any table, no instance starts.
            log.error("packet filter could not be loaded revision={}", cursor, e);
            conditions.set("isolation_failed", "the packet filter could not be loaded");
        }
        translating = translate(network);
        try {
            dns.apply(network, current, translating);
            conditions.clear("names_failed");
        } catch (CommandException | IOException e) {
            log.error("could not start the name server", e);
            conditions.set("names_failed", "the name server could not be started");
        }
        try {
            segments.apply(network.segments(), network.address());
            conditions.clear("segments_failed");
        } catch (CommandException e) {
            log.error("could not create VM networks", e);
            conditions.set(
                    "segments_failed", "a VM network could not be created; check that the kernel supports VXLAN");
        }
    }

    private Uplink detectUplink(NodeNetwork network) {
        Optional<Ipv6Prefix> known = Optional.ofNullable(uplink).flatMap(Uplink::providerNat64);
        Uplink found =
                Uplink.detect(NetworkNamespace.OWN, Subnet.parse(network.subnet()), () -> dns.providerNat64(known));
        if (!found.equals(uplink)) {
            log.info(
                    "uplink detected ipv4={} ipv6={} nat64={}",
                    found.ipv4(),
                    found.ipv6(),
                    found.providerNat64().map(Ipv6Prefix::toString).orElse("none"));
        }
        uplink = found;
        return found;
    }

    /** Returns whether the translator runs. */
    private boolean translate(NodeNetwork network) {
        try {
            translator.ensure(network.settings().mtu());
            conditions.clear("translation_failed");
            return true;
        } catch (CommandException | IOException e) {
            log.error("could not start the translator between IPv4 and IPv6", e);
            conditions.set(
                    "translation_failed",
                    "tayga could not be started, so instances reach each other only by IPv6; fix: apt-get install tayga");
            return false;
        }
    }

    /** Runs on the thread of a DNS query. */
    private Optional<String> alias(String guest, Ipv6Prefix host) {
        try {
            if (!lock.tryLock(ALIAS_WAIT_SECONDS, TimeUnit.SECONDS)) {
                return Optional.empty();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
        try {
            return Optional.of(filter.alias(guest, host));
        } catch (CommandException e) {
            log.warn("could not add an IPv4 alias host={}", host, e);
            return Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the overlay status for the heartbeat, or empty if the node is not in the mesh. */
    public Optional<ObjectNode> observed() {
        return mesh.map(own -> {
            ObjectNode out = Json.object();
            out.put("device", own.kind()).put("repairs", own.repairs()).put("errors", own.errors());
            own.problem().ifPresent(problem -> out.put("problem", problem));
            keys.flatMap(OverlayKeys::next).ifPresent(next -> out.put("next_key", next.toString()));
            readings.addTo(out);
            ArrayNode peers = out.putArray("peers");
            for (PeerView view : own.views()) {
                peers.add(Json.toTree(view));
            }
            return out;
        });
    }

    /** Removes this node's network configuration from the host. Call only after its VMs are stopped. */
    public static void release(String nodeId, String address, String device, Path runDir) throws InterruptedException {
        device(device, runDir).remove();
        try {
            translator(nodeId, runDir).remove();
        } catch (CommandException | IOException e) {
            log.warn("could not stop the translator", e);
        }
        FilterScope scope = FilterScope.of(nodeId);
        new Segments(NetworkNamespace.OWN, nodeId, new TapGuard(NetworkNamespace.OWN, scope)).remove();
        try {
            new IptablesExemption(NetworkNamespace.OWN, scope).remove();
        } catch (CommandException e) {
            log.warn("could not remove the node's iptables rules", e);
        }
        new PacketFilter(NetworkNamespace.OWN, scope, List.of()).remove();
        new TapGuard(NetworkNamespace.OWN, scope).remove();
        if (!address.isEmpty()) {
            NodeDns.release(Subnet.of(Ipv6Prefix.parse(address)));
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            closing.signalAll();
            dns.close();
        } finally {
            lock.unlock();
        }
        mesh.ifPresent(Mesh::close);
    }
}
