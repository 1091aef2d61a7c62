package dev.vt.agent.network;

import dev.vt.agent.boot.BootException;
import dev.vt.agent.boot.TapNames;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.kernel.Json;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import dev.vt.overlay.filter.FilterScope;
import dev.vt.overlay.filter.TapGuard;
import dev.vt.overlay.host.HostSetting;
import dev.vt.overlay.host.HostState;
import dev.vt.overlay.lan.LanPorts;
import dev.vt.overlay.segment.Segments;
import dev.vt.runtime.VmDriver.NetworkDevice;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.host.HostCommand.CommandException;
import dev.vt.runtime.host.NetworkNamespace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and removes the tap devices of VMs and the host ends of the veth pairs of containers, using {@code ip}. Both
 * are called taps here, because they are filtered and routed alike. Each has this node's id in its alias, which
 * distinguishes leftovers of a crashed agent from unrelated devices. Thread-safe, but calls for one instance must not
 * overlap. A running agent uses it through {@link GuestLinks}.
 */
public final class TapNetwork {
    private static final Logger log = LoggerFactory.getLogger(TapNetwork.class);

    private static final int MAX_JOINED = 3;
    private static final String MACVLAN = "m";
    private static final Path NETWORK_DEVICES = Path.of("/sys/class/net");
    private static final Pattern FAILED_LINE = Pattern.compile("Command failed [^:]*:(\\d+)");

    private final String nodeId;
    private final String alias;
    private final int group;
    private final TapGuard guard;
    private final LanPorts lans;
    private final BooleanSupplier isolated;
    /** The taps that may have a guard chain. Read from the host once, then tracked in memory. */
    private @Nullable Set<String> guarded;

    /** @param isolated returns whether the packet filter is active; no tap is created without it */
    public TapNetwork(String nodeId, BooleanSupplier isolated) {
        this(nodeId, new TapGuard(NetworkNamespace.OWN, FilterScope.of(nodeId)), isolated);
    }

    TapNetwork(String nodeId, TapGuard guard, BooleanSupplier isolated) {
        this.nodeId = nodeId;
        this.alias = "vt " + nodeId;
        FilterScope scope = FilterScope.of(nodeId);
        this.group = scope.group();
        this.guard = guard;
        this.lans = new LanPorts(NetworkNamespace.OWN, nodeId, guard);
        this.isolated = isolated;
    }

    /** Returns the tap name for a joined network. Number 1 is {@code eth1}. */
    private static String joinedTap(String id, int number) {
        return "v" + number + TapNames.tapName(id).substring(2);
    }

    /** Returns the name of the macvlan device that connects such a tap to a LAN. */
    private static String macvlan(String joinedTap) {
        return MACVLAN + joinedTap.substring(1);
    }

    /** Returns all tap names that an instance or VM may use. */
    private static Stream<String> taps(String id) {
        return Stream.concat(
                Stream.of(TapNames.tapName(id)),
                IntStream.rangeClosed(1, MAX_JOINED)
                        .mapToObj(n -> joinedTap(id, n))
                        .flatMap(tap -> Stream.of(tap, macvlan(tap))));
    }

    /** Returns the name of the container's end of the veth pair. */
    private static String peerName(String id) {
        return "vp" + TapNames.tapName(id).substring(2);
    }

    /** Removes the node's overlay address from the host, if it is set. */
    public void releaseHost(String address) {
        if (!address.isEmpty()) {
            try {
                HostCommand.run(List.of("ip", "-6", "addr", "del", address + "/128", "dev", "lo"));
            } catch (CommandException e) {
                log.info("node address was not set address={}", address);
            }
        }
    }

    List<VmSpec.Nic> attach(String instanceId, WorkloadSpec.Network network, NetworkDevice kind, OptionalInt owner) {
        if (owner.isEmpty()) {
            return List.of();
        }
        if (!isolated.getAsBoolean()) {
            throw new BootException("network_setup_failed", "filter", null);
        }
        String tap = TapNames.tapName(instanceId);
        String mac = TapNames.mac(instanceId);
        detach(instanceId);
        String made = switch (kind) {
            case TAP -> "tuntap add dev " + tap + " mode tap user " + owner.getAsInt();
            case VETH -> "link add dev " + tap + " type veth peer name " + peerName(instanceId) + " address " + mac;
        };
        make(tap, made);
        List<VmSpec.Nic> nics = new ArrayList<>();
        nics.add(new VmSpec.Nic(kind == NetworkDevice.VETH ? peerName(instanceId) : tap, mac, network.mtu()));
        for (WorkloadSpec.Joined joined : network.joined()) {
            nics.add(join(joinedTap(instanceId, nics.size()), joined, network, owner.getAsInt()));
        }
        return nics;
    }

    /** Creates a device, leaves it down and labels it as this node's. */
    private void make(String tap, String made) {
        steps(List.of(
                new Step("tap", made),
                new Step(
                        "tap",
                        "link set dev " + tap + " address " + TapNames.GATEWAY_MAC + " alias \"" + alias
                                + "\" addrgenmode none"),
                new Step("group", "link set dev " + tap + " group " + group)));
        try {
            HostState.apply(NetworkNamespace.OWN, NodeRouting.tapSysctls(tap));
        } catch (CommandException e) {
            throw new BootException("network_setup_failed", "tap", e);
        }
    }

    /** Installs the anti-spoofing rules for a device that is down, then brings it up and routes to it. */
    void open(String instanceId, WorkloadSpec.Network network) {
        String tap = TapNames.tapName(instanceId);
        String mac = TapNames.mac(instanceId);
        String address = network.address();
        guarded().add(tap);
        try {
            guard.guard(tap, mac, address);
        } catch (CommandException e) {
            throw new BootException("network_setup_failed", "guard", e);
        }
        List<Step> steps = new ArrayList<>();
        steps.add(new Step("link", "link set dev " + tap + " mtu " + network.mtu() + " up"));
        NodeRouting.toGuest(instanceId, address).forEach(setting -> steps.add(Step.of(setting)));
        steps(steps);
    }

    /** Records the anti-spoofing rules of a running guest, so that they can be restored. Returns false if it has no tap. */
    boolean adopt(String instanceId, WorkloadSpec.Network network) {
        String first = TapNames.tapName(instanceId);
        if (!NetworkNamespace.OWN.hasDevice(first)) {
            return false;
        }
        taps(instanceId).filter(NetworkNamespace.OWN::hasDevice).forEach(guarded()::add);
        guard.adopting().guard(first, TapNames.mac(instanceId), network.address());
        joinedTaps(instanceId, network).forEach((tap, joined) -> {
            if (joined.lan() instanceof WorkloadSpec.Lan lan) {
                lans.adopt(port(tap, joined, lan), subnet(network));
            } else {
                guardSegmentPort(guard.adopting(), tap, joined);
            }
        });
        if (!HostState.isSet(NetworkNamespace.OWN, NodeRouting.proxyArp(first))) {
            upgrade(instanceId, network);
        }
        return true;
    }

    /** Adds what the tap of an earlier release lacks, which would otherwise be reported as an outside change. */
    private void upgrade(String instanceId, WorkloadSpec.Network network) {
        List<HostSetting> settings = new ArrayList<>(NodeRouting.tapSysctls(TapNames.tapName(instanceId)));
        settings.addAll(NodeRouting.toGuest(instanceId, network.address()));
        try {
            HostState.apply(NetworkNamespace.OWN, settings);
        } catch (CommandException e) {
            log.warn("could not update the tap of an earlier release instance={}", instanceId, e);
        }
    }

    private static Map<String, WorkloadSpec.Joined> joinedTaps(String instanceId, WorkloadSpec.Network network) {
        Map<String, WorkloadSpec.Joined> taps = new TreeMap<>();
        network.joined().forEach(joined -> taps.put(joinedTap(instanceId, taps.size() + 1), joined));
        return taps;
    }

    /** Returns the state in which {@link #attach} and {@link #open} have left the devices of these guests. */
    List<HostSetting> hostSettings(Map<String, WorkloadSpec.Network> guests, HostState host) {
        List<HostSetting> settings = new ArrayList<>(lans.hostSettings(host));
        guests.forEach((instanceId, network) -> {
            String first = TapNames.tapName(instanceId);
            settings.addAll(NodeRouting.tapSysctls(first));
            settings.add(new HostSetting.Group(first, group));
            joinedTaps(instanceId, network).forEach((tap, joined) -> {
                if (joined.lan() == null) {
                    settings.add(new HostSetting.Port(tap, Segments.bridge(nodeId, joined.networkId())));
                }
                if (joined.lan() == null || isConnected(tap, host)) {
                    settings.addAll(List.of(new HostSetting.Up(tap), new HostSetting.Up(macvlan(tap))));
                }
            });
            settings.add(new HostSetting.Up(first));
            settings.addAll(NodeRouting.toGuest(instanceId, network.address()));
        });
        return settings;
    }

    /**
     * Connects taps to their LANs again after the host's bridge or interface was recreated.
     *
     * @return descriptions of the restored ports
     * @throws CommandException if one fails; the others are still connected
     */
    List<String> reconnect(Map<String, WorkloadSpec.Network> guests, HostState host) {
        List<String> restored = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        guests.forEach((instanceId, network) -> joinedTaps(instanceId, network).forEach((tap, joined) -> {
            if (joined.lan() instanceof WorkloadSpec.Lan lan && host.hasDevice(tap) && !isConnected(tap, host)) {
                guarded().add(macvlan(tap));
                try {
                    // Without a bridge, the guest's frames would reach the host itself.
                    NetworkNamespace.OWN.run("ip", "link", "set", "dev", tap, "down");
                    lans.connect(port(tap, joined, lan), subnet(network));
                    restored.add("port " + tap + " of " + lan.bridge());
                } catch (LanPorts.LanUnavailableException | CommandException e) {
                    failures.add("could not connect " + instanceId + " to its LAN: " + e.getMessage());
                }
            }
        }));
        if (!failures.isEmpty()) {
            throw new CommandException(failures.getFirst());
        }
        return restored;
    }

    private static boolean isConnected(String tap, HostState host) {
        return host.isBridgePort(tap) || host.hasDevice(macvlan(tap));
    }

    /** Returns this node's taps that pass traffic. */
    List<String> enabledTaps(HostState host) {
        return host.devices(alias).stream()
                .filter(device ->
                        host.has(new HostSetting.Group(device, group)) && host.has(new HostSetting.Up(device)))
                .toList();
    }

    List<VmSpec.Nic> standBy(String standbyId, OptionalInt owner) {
        if (owner.isEmpty()) {
            return List.of();
        }
        String tap = TapNames.tapName(standbyId);
        detach(standbyId);
        make(tap, "tuntap add dev " + tap + " mode tap user " + owner.getAsInt());
        return List.of(new VmSpec.Nic(tap, TapNames.mac(standbyId), 0));
    }

    /** Renames the standby VM's tap. The VMM holds it open, so the name does not matter to it. */
    List<VmSpec.Nic> takeOver(String standbyId, String instanceId, WorkloadSpec.Network network) {
        if (!isolated.getAsBoolean()) {
            throw new BootException("network_setup_failed", "filter", null);
        }
        String tap = TapNames.tapName(instanceId);
        detach(instanceId);
        // Older kernels attach a chain only to a device that already has its name.
        steps(List.of(new Step("tap", "link set dev " + TapNames.tapName(standbyId) + " name " + tap)));
        open(instanceId, network);
        return List.of(new VmSpec.Nic(tap, TapNames.mac(instanceId), network.mtu()));
    }

    /**
     * Creates a tap on the network's bridge, which applying the plan has created. The anti-spoofing rules are installed
     * before any frame can pass.
     */
    private VmSpec.Nic join(String tap, WorkloadSpec.Joined joined, WorkloadSpec.Network network, int owner) {
        steps(List.of(
                new Step("tap", "tuntap add dev " + tap + " mode tap user " + owner),
                new Step("tap", "link set dev " + tap + " alias \"" + alias + "\" addrgenmode none group " + group)));
        guarded().add(tap);
        if (joined.lan() instanceof WorkloadSpec.Lan lan) {
            connect(port(tap, joined, lan), network);
            return new VmSpec.Nic(tap, joined.mac(), joined.mtu());
        }
        try {
            guardSegmentPort(guard, tap, joined);
        } catch (CommandException e) {
            throw new BootException("network_setup_failed", "guard", e);
        }
        String bridge = Segments.bridge(nodeId, joined.networkId());
        steps(List.of(
                new Step("segment", "link set dev " + tap + " mtu " + joined.mtu() + " master " + bridge),
                new Step("link", "link set dev " + tap + " up")));
        return new VmSpec.Nic(tap, joined.mac(), joined.mtu());
    }

    private static void guardSegmentPort(TapGuard guard, String tap, WorkloadSpec.Joined joined) {
        guard.guard(tap, joined.mac(), address(joined.ipv6()), joined.ipv4() == null ? null : address(joined.ipv4()));
    }

    private static LanPorts.Port port(String tap, WorkloadSpec.Joined joined, WorkloadSpec.Lan lan) {
        return new LanPorts.Port(tap, macvlan(tap), joined.mac(), joined.mtu(), lan);
    }

    private static Subnet subnet(WorkloadSpec.Network network) {
        return Subnet.of(Ipv6Prefix.parse(network.address()));
    }

    private void connect(LanPorts.Port port, WorkloadSpec.Network network) {
        guarded().add(port.macvlan());
        try {
            lans.connect(port, subnet(network));
            log.info(
                    "tap connected to a LAN tap={} bridge={} vlan={}",
                    port.tap(),
                    port.lan().bridge(),
                    port.lan().vlan());
        } catch (LanPorts.LanUnavailableException e) {
            throw new BootException("network_setup_failed", String.valueOf(e.getMessage()), e);
        } catch (CommandException e) {
            throw new BootException(
                    "network_setup_failed", "could not connect to " + port.lan().bridge() + ": " + e.getMessage(), e);
        }
    }

    private static String address(String withLength) {
        return withLength.substring(0, withLength.indexOf('/'));
    }

    void detach(String instanceId) {
        taps(instanceId).forEach(this::remove);
    }

    /** Removes this node's taps that belong to none of these instances. */
    public void retainOnly(Set<String> instanceIds) {
        Set<String> wanted = instanceIds.stream().flatMap(TapNetwork::taps).collect(Collectors.toSet());
        for (String tap : ownTaps()) {
            if (wanted.contains(tap)) {
                // Older agents created taps without a group.
                runIfExists(tap, List.of("ip", "link", "set", "dev", tap, "group", Integer.toString(group)));
            } else {
                log.info("leftover tap removed tap={}", tap);
                remove(tap);
            }
        }
        // Remove chains whose tap was deleted just before the agent was killed.
        Set.copyOf(guarded()).stream().filter(tap -> !wanted.contains(tap)).forEach(this::remove);
    }

    /** Returns the names of the taps that have this node's alias. */
    List<String> ownTaps() {
        return Stream.of("tun", "veth", "macvlan")
                .map(type -> Json.parse(HostCommand.run(List.of("ip", "-j", "-d", "link", "show", "type", type))))
                .flatMap(links ->
                        Stream.iterate(0, i -> i < links.size(), i -> i + 1).map(links::get))
                .filter(link -> alias.equals(link.path("ifalias").asText()))
                .map(link -> link.path("ifname").asText())
                .toList();
    }

    private void remove(String tap) {
        runIfExists(tap, List.of("ip", "link", "del", "dev", tap));
        if (guarded().contains(tap)) {
            guard.release(tap);
            guarded().remove(tap);
            if (tap.startsWith(MACVLAN)) {
                lans.removeUnusedVlans();
            }
        }
    }

    /** Runs a command on a tap if it exists. The tap may disappear with its VM at any moment. */
    private static void runIfExists(String tap, List<String> command) {
        if (Files.exists(NETWORK_DEVICES.resolve(tap))) {
            try {
                HostCommand.run(command);
            } catch (CommandException e) {
                if (Files.exists(NETWORK_DEVICES.resolve(tap))) {
                    throw e;
                }
            }
        }
    }

    private synchronized Set<String> guarded() {
        Set<String> known = guarded;
        if (known == null) {
            known = ConcurrentHashMap.newKeySet();
            guard.guarded().stream().filter(name -> !Segments.isBridge(name)).forEach(known::add);
            guarded = known;
        }
        return known;
    }

    /**
     * One line of an {@code ip -batch} script.
     *
     * @param name the detail code to report if it fails
     */
    private record Step(String name, String command) {
        static Step of(HostSetting.Ip setting) {
            String name = switch (setting) {
                case HostSetting.Address _ -> "address";
                case HostSetting.Route _, HostSetting.RoutingRule _ -> "route";
                case HostSetting.Neighbour _ -> "neighbour";
                case HostSetting.Up _, HostSetting.Group _, HostSetting.Port _ -> "link";
            };
            return new Step(name, setting.command());
        }
    }

    /** Runs the steps in one {@code ip} process, which stops at the first failure and prints its line number. */
    private static void steps(List<Step> steps) {
        String batch = steps.stream().map(step -> step.command() + "\n").collect(Collectors.joining());
        try {
            HostCommand.run(List.of("ip", "-batch", "-"), batch);
        } catch (CommandException e) {
            Matcher failed = FAILED_LINE.matcher(String.valueOf(e.getMessage()));
            int line = failed.find() ? Integer.parseInt(failed.group(1)) : 1;
            throw new BootException(
                    "network_setup_failed",
                    steps.get(Math.min(line, steps.size()) - 1).name(),
                    e);
        }
    }
}
