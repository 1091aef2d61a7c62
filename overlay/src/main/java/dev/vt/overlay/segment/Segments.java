package dev.vt.overlay.segment;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.node.NodeNetwork.Segment;
import dev.vt.api.node.NodeNetwork.Station;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.overlay.filter.FilterTable;
import dev.vt.overlay.filter.TapGuard;
import dev.vt.overlay.host.HostSetting;
import dev.vt.runtime.host.NetworkNamespace;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles a node's bridges and VXLAN devices with its plan. Idempotent, and reverts outside changes. Calls block for
 * tens of milliseconds. Not thread-safe.
 */
public final class Segments {
    private static final Logger log = LoggerFactory.getLogger(Segments.class);
    private static final String BRIDGE = "vb";
    private static final int NAME_DIGITS = 12;

    private final NetworkNamespace namespace;
    private final String nodeId;
    private final TapGuard guard;
    private @Nullable List<Segment> applied;

    public Segments(NetworkNamespace namespace, String nodeId, TapGuard guard) {
        this.namespace = namespace;
        this.nodeId = nodeId;
        this.guard = guard;
    }

    /** Returns the name of a network's bridge on a node. Two nodes on one host have different bridges. */
    public static String bridge(String nodeId, String networkId) {
        return BRIDGE + name(nodeId, networkId);
    }

    /** Returns whether the device is a network bridge of any node. */
    public static boolean isBridge(String device) {
        return device.startsWith(BRIDGE);
    }

    private static String tunnel(String nodeId, String networkId) {
        return "vx" + name(nodeId, networkId);
    }

    private static String name(String nodeId, String networkId) {
        return Digests.sha256Hex((nodeId + "/" + networkId).getBytes(StandardCharsets.UTF_8))
                .substring(0, NAME_DIGITS);
    }

    /**
     * Applies the segments, unless they equal the last ones applied.
     *
     * @param address this node's overlay address
     * @return the devices that were created or whose entries were changed
     * @throws dev.vt.runtime.host.HostCommand.CommandException if a device cannot be created, for example because the
     *     kernel lacks VXLAN
     */
    public Set<String> apply(List<Segment> segments, String address) {
        Set<String> changed = new TreeSet<>();
        if (segments.equals(applied)) {
            return changed;
        }
        applied = null;
        Set<String> unwanted = devices();
        for (Segment segment : segments) {
            String bridge = bridge(nodeId, segment.networkId());
            String tunnel = tunnel(nodeId, segment.networkId());
            if (unwanted.remove(bridge)) {
                guard.adopting().close(bridge);
            } else {
                makeBridge(bridge);
                changed.add(bridge);
            }
            if (segment.spansNodes()) {
                if (!unwanted.remove(tunnel)) {
                    makeTunnel(tunnel, bridge, segment, address);
                    changed.add(tunnel);
                }
                if (reconcile(tunnel, segment.stations())) {
                    changed.add(tunnel);
                }
            }
        }
        unwanted.forEach(this::remove);
        applied = segments;
        return changed;
    }

    /** Returns the state in which {@link #apply} has left the devices; empty if it failed. */
    public List<HostSetting> hostSettings() {
        List<HostSetting> settings = new ArrayList<>();
        for (Segment segment : applied == null ? List.<Segment>of() : applied) {
            String bridge = bridge(nodeId, segment.networkId());
            settings.add(new HostSetting.Up(bridge));
            if (segment.spansNodes()) {
                String tunnel = tunnel(nodeId, segment.networkId());
                settings.addAll(List.of(new HostSetting.Port(tunnel, bridge), new HostSetting.Up(tunnel)));
            }
        }
        return settings;
    }

    /** Makes the next {@link #apply} inspect the devices, which other programs may have changed. */
    public void forget() {
        if (applied != null && !applied.isEmpty()) {
            applied = null;
        }
    }

    /** Removes all of this node's bridges and VXLAN devices. */
    public void remove() {
        devices().forEach(this::remove);
        applied = null;
    }

    private void remove(String device) {
        log.info("network device removed device={}", device);
        namespace.removeDevice(device);
        guard.release(device);
    }

    private String alias() {
        return "vt " + nodeId;
    }

    /** Returns the names of this node's bridges and VXLAN devices. */
    private Set<String> devices() {
        Set<String> out = new TreeSet<>();
        for (String type : List.of("bridge", "vxlan")) {
            for (JsonNode link : Json.parse(namespace.run("ip", "-j", "-d", "link", "show", "type", type))) {
                if (alias().equals(link.path("ifalias").asText())) {
                    out.add(link.path("ifname").asText());
                }
            }
        }
        return out;
    }

    /**
     * Creates a bridge that is isolated from the host: frames addressed to the bridge itself are dropped at ingress.
     */
    private void makeBridge(String bridge) {
        batch(List.of(
                "link add dev " + bridge + " type bridge mcast_snooping 0",
                "link set dev " + bridge + " alias \"" + alias() + "\" addrgenmode none"));
        guard.close(bridge);
        batch(List.of("link set dev " + bridge + " up"));
    }

    private void makeTunnel(String tunnel, String bridge, Segment segment, String address) {
        batch(List.of(
                "link add dev " + tunnel + " type vxlan id " + segment.vni() + " local " + address + " dstport "
                        + FilterTable.SEGMENTS_PORT + " nolearning proxy",
                "link set dev " + tunnel + " alias \"" + alias() + "\" addrgenmode none mtu " + segment.mtu(),
                "link set dev " + tunnel + " master " + bridge + " up"));
    }

    /** Reconciles the tunnel's forwarding entries (MAC to node) and neighbour entries (IP to MAC). Returns whether any differed. */
    private boolean reconcile(String tunnel, List<Station> stations) {
        Set<String> forwarding = new TreeSet<>();
        Set<String> neighbours = new TreeSet<>();
        for (Station station : stations) {
            forwarding.add(station.mac() + " dst " + station.nodeAddress());
            station.addresses().forEach(address -> neighbours.add(address + " lladdr " + station.mac()));
        }
        Set<String> knownForwarding = new TreeSet<>();
        for (JsonNode entry : Json.parse(namespace.run("bridge", "-j", "fdb", "show", "dev", tunnel))) {
            if (entry.has("dst")) {
                knownForwarding.add(
                        entry.path("mac").asText() + " dst " + entry.path("dst").asText());
            }
        }
        Set<String> knownNeighbours = new TreeSet<>();
        for (String family : List.of("-4", "-6")) {
            for (JsonNode entry :
                    Json.parse(namespace.run("ip", "-j", family, "neigh", "show", "dev", tunnel, "nud", "permanent"))) {
                knownNeighbours.add(entry.path("dst").asText() + " lladdr "
                        + entry.path("lladdr").asText());
            }
        }
        List<String> changes = new ArrayList<>();
        minus(knownForwarding, forwarding)
                .forEach(entry -> changes.add("fdb del " + entry + " dev " + tunnel + " self"));
        minus(forwarding, knownForwarding)
                .forEach(entry -> changes.add("fdb append " + entry + " dev " + tunnel + " self permanent"));
        if (!changes.isEmpty()) {
            namespace.run(List.of("bridge", "-batch", "-"), String.join("\n", changes) + "\n");
        }
        List<String> moves = new ArrayList<>();
        minus(knownNeighbours, neighbours).forEach(each -> moves.add("neigh del " + each + " dev " + tunnel));
        minus(neighbours, knownNeighbours)
                .forEach(each -> moves.add("neigh replace " + each + " dev " + tunnel + " nud permanent"));
        if (!moves.isEmpty()) {
            batch(moves);
        }
        return !changes.isEmpty() || !moves.isEmpty();
    }

    private static Set<String> minus(Set<String> all, Set<String> without) {
        Set<String> out = new TreeSet<>(all);
        out.removeAll(without);
        return out;
    }

    /** Runs ip(8) commands in one process, which stops at the first failure. */
    private void batch(List<String> lines) {
        namespace.run(List.of("ip", "-batch", "-"), String.join("\n", lines) + "\n");
    }
}
