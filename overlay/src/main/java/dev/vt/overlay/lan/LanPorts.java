package dev.vt.overlay.lan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.node.WorkloadSpec.Lan;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.overlay.address.Subnet;
import dev.vt.overlay.filter.TapGuard;
import dev.vt.overlay.host.HostSetting;
import dev.vt.overlay.host.HostState;
import dev.vt.runtime.host.HostCommand.CommandException;
import dev.vt.runtime.host.NetworkNamespace;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects taps to the LANs of one host. Calls block for tens of milliseconds. Thread-safe. */
public final class LanPorts {
    private static final Logger log = LoggerFactory.getLogger(LanPorts.class);
    private static final int NAME_DIGITS = 12;
    private static final String VLAN = "vq";

    private final NetworkNamespace namespace;
    private final String alias;
    private final TapGuard guard;

    public LanPorts(NetworkNamespace namespace, String nodeId, TapGuard guard) {
        this.namespace = namespace;
        this.alias = HostLinks.OWN_ALIAS + nodeId;
        this.guard = guard;
    }

    /**
     * A VM's interface in a LAN.
     *
     * @param tap an existing device that is down
     * @param macvlan the name for a second device, if one is needed; the caller deletes it with the tap
     */
    public record Port(String tap, String macvlan, String mac, int mtu, Lan lan) {}

    /** Thrown when the host has no usable interface for a LAN. */
    public static final class LanUnavailableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        LanUnavailableException(String reason) {
            super(reason);
        }
    }

    /** @throws CommandException if the interfaces cannot be listed */
    public static HostLinks links(NetworkNamespace namespace) {
        return HostLinks.parse(list(namespace), hasVlanDevices(namespace));
    }

    private static JsonNode list(NetworkNamespace namespace) {
        return Json.parse(namespace.run("ip", "-j", "-d", "link", "show"));
    }

    /** The request names no parent and always fails, but first makes the kernel load the module if it has one. */
    private static boolean hasVlanDevices(NetworkNamespace namespace) {
        String probe =
                "[ -d /proc/net/vlan ] || ip link add type vlan id 1 2>/dev/null; [ ! -d /proc/net/vlan ] || echo yes";
        return !namespace.run("sh", "-c", probe).isBlank();
    }

    /**
     * Guards the tap, connects it and brings it up.
     *
     * @param cluster the addresses that the guest must neither use nor reach through this port
     * @throws LanUnavailableException if the host lacks the interface
     * @throws CommandException if a device or rule cannot be created
     */
    public synchronized void connect(Port port, Subnet cluster) {
        switch (links(namespace).attachment(port.lan(), port.mtu())) {
            case Attachment.BridgePort bridge -> toBridge(port, bridge, cluster);
            case Attachment.Macvlan(String parent) -> toInterface(port, parent, cluster);
            case Attachment.NewVlan(String parent, int vlan) -> toInterface(port, createVlan(parent, vlan), cluster);
            case Attachment.Impossible(String reason) -> throw new LanUnavailableException(reason);
        }
        ip("link set dev " + port.tap() + " up");
    }

    /** Records the rules of a port that an earlier agent connected. */
    public void adopt(Port port, Subnet cluster) {
        boolean paired = namespace.hasDevice(port.macvlan());
        if (paired) {
            guard.adopting().forward(port.macvlan(), port.tap());
        }
        guard.adopting().guardLanPort(port.tap(), port.mac(), cluster, paired ? port.macvlan() : null);
    }

    /** Returns the settings of this node's VLAN devices. */
    public List<HostSetting> hostSettings(HostState host) {
        return host.devices(alias).stream()
                .filter(device -> device.startsWith(VLAN))
                .flatMap(device -> vlanSettings(device).stream())
                .toList();
    }

    private static List<HostSetting> vlanSettings(String device) {
        return List.of(
                new HostSetting.Sysctl(device, "ipv6/conf/" + device + "/disable_ipv6", 1),
                new HostSetting.Sysctl(device, "ipv4/conf/" + device + "/rp_filter", 1));
    }

    /** A bridge adopts the lowest MAC address and MTU of its ports, so the tap gets values that change neither. */
    private void toBridge(Port port, Attachment.BridgePort bridge, Subnet cluster) {
        guard.guardLanPort(port.tap(), port.mac(), cluster, null);
        ip(
                "link set dev " + port.tap() + " address fe:ff:ff:ff:ff:ff mtu " + bridge.mtu(),
                "link set dev " + port.tap() + " master " + bridge.bridge());
        if (bridge.vlan() != 0) {
            namespace.run(
                    List.of("bridge", "-batch", "-"),
                    "vlan del dev %1$s vid 1-4094\nvlan add dev %1$s vid %2$d pvid untagged\n"
                            .formatted(port.tap(), bridge.vlan()));
        }
    }

    private void toInterface(Port port, String parent, Subnet cluster) {
        ip(
                "link add link " + parent + " name " + port.macvlan() + " address " + port.mac()
                        + " type macvlan mode bridge",
                "link set dev " + port.macvlan() + " alias \"" + alias + "\" addrgenmode none allmulticast on",
                "link set dev " + port.tap() + " mtu " + port.mtu());
        guard.forward(port.macvlan(), port.tap());
        guard.guardLanPort(port.tap(), port.mac(), cluster, port.macvlan());
        ip("link set dev " + port.macvlan() + " up");
    }

    /** The host takes no part in the VLAN: the device has no IPv6, answers no ARP and fails the reverse path check. */
    private String createVlan(String parent, int vlan) {
        String name = VLAN
                + Digests.sha256Hex((parent + "." + vlan).getBytes(StandardCharsets.UTF_8))
                        .substring(0, NAME_DIGITS);
        ip(
                "link add link " + parent + " name " + name + " type vlan id " + vlan,
                "link set dev " + name + " alias \"" + alias + "\" arp off");
        HostState.apply(namespace, vlanSettings(name));
        ip("link set dev " + name + " up");
        log.info("vlan device created device={} parent={} vlan={}", name, parent, vlan);
        return name;
    }

    /** Removes this node's VLAN devices that no VM uses. */
    public synchronized void removeUnusedVlans() {
        JsonNode all = list(namespace);
        Set<String> parents =
                all.valueStream().map(link -> link.path("link").asText()).collect(Collectors.toSet());
        for (JsonNode link : all) {
            String name = link.path("ifname").asText();
            if (alias.equals(link.path("ifalias").asText())
                    && link.path("linkinfo").path("info_kind").asText().equals("vlan")
                    && !parents.contains(name)) {
                namespace.removeDevice(name);
                log.info("vlan device removed device={}", name);
            }
        }
    }

    private void ip(String... lines) {
        namespace.run(List.of("ip", "-batch", "-"), String.join("\n", lines) + "\n");
    }
}
