package dev.vt.agent.network;

import dev.vt.agent.boot.TapNames;
import dev.vt.overlay.address.Ipv4Addresses;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.host.HostSetting;
import dev.vt.overlay.host.HostState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The settings that make the host a router for its guests. */
final class NodeRouting {
    private static final String GATEWAY = "fe80::1";

    private NodeRouting() {}

    /**
     * Returns the sysctls for forwarding. With forwarding enabled, Linux ignores router advertisements unless {@code accept_ra} is 2.
     * The host's uplinks may depend on them, so those come first.
     */
    static List<HostSetting> forwarding(HostState host) {
        List<HostSetting> settings = new ArrayList<>();
        for (String name : Stream.concat(Stream.of("all", "default"), host.devices().stream())
                .toList()) {
            String device = host.hasDevice(name) ? name : "lo";
            String acceptRa = "ipv6/conf/" + name + "/accept_ra";
            if (host.has(new HostSetting.Sysctl(device, acceptRa, 1))) {
                settings.add(new HostSetting.Sysctl(device, acceptRa, 2));
            }
        }
        settings.add(new HostSetting.Sysctl("lo", "ipv6/conf/all/forwarding", 1));
        settings.add(new HostSetting.Sysctl("lo", "ipv4/ip_forward", 1));
        return settings;
    }

    static List<HostSetting> tapSysctls(String tap) {
        return List.of(
                new HostSetting.Sysctl(tap, "ipv6/conf/" + tap + "/accept_ra", 0),
                proxyArp(tap),
                new HostSetting.Sysctl(tap, "ipv4/neigh/" + tap + "/proxy_delay", 0));
    }

    /** A guest sees the whole IPv4 range as its link, which every operating system can configure. */
    static HostSetting.Sysctl proxyArp(String tap) {
        return new HostSetting.Sysctl(tap, "ipv4/conf/" + tap + "/proxy_arp", 1);
    }

    /** Returns the gateway addresses, routes and neighbour entries of a guest's first tap. */
    static List<HostSetting.Ip> toGuest(String instanceId, String address) {
        String tap = TapNames.tapName(instanceId);
        String mac = TapNames.mac(instanceId);
        List<HostSetting.Ip> settings = new ArrayList<>(List.of(
                new HostSetting.Address(tap, GATEWAY, 64),
                new HostSetting.Route(tap, address),
                new HostSetting.Neighbour(tap, address, mac)));
        Ipv4Addresses.ofGuest(Ipv6Prefix.parse(address))
                .ifPresent(ipv4 -> settings.addAll(List.of(
                        new HostSetting.Address(tap, Ipv4Addresses.GATEWAY, Ipv4Addresses.PREFIX_LENGTH),
                        new HostSetting.Route(tap, ipv4),
                        new HostSetting.Neighbour(tap, ipv4, mac))));
        return settings;
    }
}
