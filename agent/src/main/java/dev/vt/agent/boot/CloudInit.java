package dev.vt.agent.boot;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.GuestSetup;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.kernel.Json;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.channel.GuestConfig;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds the files of a cloud-init NoCloud disk, which configures a guest that boots its own operating system. The content is JSON, which is valid YAML.
 */
final class CloudInit {
    static final String LABEL = "CIDATA";

    /**
     * Makes cloud-init apply the network configuration on every boot, so that joining or leaving a network takes
     * effect. The image's own settings take precedence.
     */
    private static final String NETWORK_ON_EVERY_BOOT =
            "#cloud-config\n{\"updates\": {\"network\": {\"when\": [\"boot-new-instance\", \"boot\"]}}}\n";

    /** Higher than the metric that any DHCP client or router advertisement gives a route. */
    private static final int FALLBACK_METRIC = 4096;

    private CloudInit() {}

    /** @param nics the VM's interfaces: {@code eth0}, then one for each joined network */
    static SortedMap<String, byte[]> files(WorkloadSpec spec, List<VmSpec.Nic> nics, byte[] userData) {
        return new TreeMap<>(Map.of(
                "meta-data", Json.bytes(identity(spec)),
                "network-config", Json.bytes(network(spec.network(), nics)),
                "user-data", userData,
                "vendor-data", NETWORK_ON_EVERY_BOOT.getBytes(StandardCharsets.US_ASCII)));
    }

    /** cloud-init applies user data once per instance id, so each revision gets its own. */
    private static ObjectNode identity(WorkloadSpec spec) {
        WorkloadSpec.Boot boot = spec.boot();
        GuestSetup guest = boot == null ? null : boot.guest();
        int revision = guest == null ? 0 : guest.userDataRevision();
        String instanceId = revision == 0 ? spec.instanceId() : spec.instanceId() + "-" + revision;
        ObjectNode out =
                Json.object().put("instance-id", instanceId).put("local-hostname", GuestConfigs.hostname(spec));
        if (boot != null && !boot.sshKeys().isEmpty()) {
            boot.sshKeys().forEach(out.putArray("public-keys")::add);
        }
        return out;
    }

    /**
     * Uses network configuration version 1. In version 2, each way to set an IPv6 gateway is deprecated on some systems
     * and unknown on others.
     */
    private static ObjectNode network(WorkloadSpec.Network network, List<VmSpec.Nic> nics) {
        ObjectNode out = Json.object().put("version", 1);
        ArrayNode devices = out.putArray("config");
        for (int i = 0; i < nics.size(); i++) {
            VmSpec.Nic nic = nics.get(i);
            boolean bridged = i > 0 && network.joined().get(i - 1).lan() != null;
            ArrayNode subnets = devices.addObject()
                    .put("type", "physical")
                    .put("name", "eth" + i)
                    .put("mac_address", nic.mac())
                    .put("mtu", nic.mtu())
                    .put("accept-ra", bridged)
                    .putArray("subnets");
            if (i == 0) {
                ObjectNode first = address(subnets, network.address() + "/128");
                Optional<GuestConfig.Ipv4> ipv4 = GuestConfigs.ipv4(network);
                if (network.joined().stream().anyMatch(joined -> joined.lan() != null)) {
                    ArrayNode routes = first.putArray("routes");
                    fallbackRoute(
                            routes,
                            Subnet.of(Ipv6Prefix.parse(network.address()))
                                    .prefix()
                                    .toString(),
                            network.gateway());
                    fallbackRoute(routes, "::/0", network.gateway());
                    ipv4.ifPresent(own -> fallbackRoute(
                            address(subnets, own.address()).putArray("routes"), "0.0.0.0/0", own.gateway()));
                } else {
                    first.put("gateway", network.gateway());
                    ipv4.ifPresent(own -> address(subnets, own.address()).put("gateway", own.gateway()));
                }
                ipv4.map(GuestConfig.Ipv4::dns).orElse(network.dns()).forEach(first.putArray("dns_nameservers")::add);
                network.search().forEach(first.putArray("dns_search")::add);
            } else if (bridged) {
                subnets.addObject().put("type", "dhcp4");
            } else {
                WorkloadSpec.Joined joined = network.joined().get(i - 1);
                address(subnets, joined.ipv6());
                if (joined.ipv4() != null) {
                    address(subnets, joined.ipv4());
                }
            }
        }
        return out;
    }

    /** A default route from the LAN takes precedence, because replies to clients behind its router must leave through the LAN. */
    private static void fallbackRoute(ArrayNode routes, String prefix, String gateway) {
        routes.addObject().put("network", prefix).put("gateway", gateway).put("metric", FALLBACK_METRIC);
    }

    private static ObjectNode address(ArrayNode subnets, String withLength) {
        return subnets.addObject().put("type", "static").put("address", withLength);
    }
}
