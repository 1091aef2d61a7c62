package dev.vt.control.cluster.config.section;

import dev.vt.control.cluster.config.section.Key.Unit;
import java.time.Duration;
import java.util.List;

/**
 * Addresses and the overlay network.
 *
 * @param addressCooldown the time before an instance's address can be reused
 * @param nodeCooldown the time before a node's address can be reused
 * @param mtu the MTU of the WireGuard devices; guests keep 1420, and discover a lower path MTU
 * @param wireguardPort the UDP port of WireGuard; nodes switch immediately, so open it in their firewalls first
 * @param keepalive the keepalive interval for nodes behind NAT; 0 disables it
 * @param echoEvery the interval between echo probes on the mesh
 * @param echoMissesDegraded the number of missed echoes that marks a link as degraded
 * @param echoMissesDown the number of missed echoes that marks a link as down
 * @param relay whether traffic is relayed between nodes that cannot reach each other directly
 * @param keyRotation the lifetime of an overlay key
 * @param internal the default policy for traffic between instances of one environment
 * @param dnsTtl the TTL of DNS answers
 * @param dnsNegativeTtl the TTL of negative DNS answers
 * @param egress the widest outbound access that an environment may have
 * @param egressList the allowed destinations, as {@code [prefix]:port} with a prefix of either family, if {@code egress} is {@code list}
 * @param egressNat {@code always} translates outbound traffic to the node's address even if the cluster prefix is
 *     global
 * @param allowedPrivateRanges the private IPv4 and IPv6 prefixes that instances may reach, such as a LAN with a
 *     database; egress rules still apply, and the hosts of the cluster stay closed
 * @param egressMail whether instances may connect to external hosts on port 25
 * @param ipv4Pool the IPv4 prefixes from which environments get addresses
 * @param ipv4Excluded the addresses and prefixes within the pool that are never allocated
 * @param flowsPerInstance the limit on tracked connections per instance
 * @param newFlowsPerSecond the limit on new connections per second per instance
 */
public record NetworkSection(
        @Key(value = 24, min = 1, max = 720, unit = Unit.HOURS)
        Duration addressCooldown,

        @Key(value = 30, min = 1, max = 365, unit = Unit.DAYS, noEffect = "the address of a node is never reused")
        Duration nodeCooldown,

        @Key(value = 1420, min = 1280, max = 9000) int mtu,

        @Key(value = 51820, min = 1, max = 65535) int wireguardPort,

        @Key(value = 25, max = 3600, unit = Unit.SECONDS) Duration keepalive,

        @Key(value = 5, min = 1, max = 60, unit = Unit.SECONDS)
        Duration echoEvery,

        @Key(value = 3, min = 1, max = 100) int echoMissesDegraded,

        @Key(value = 6, min = 1, max = 100) int echoMissesDown,

        @Key(value = 1, max = 1) boolean relay,

        @Key(value = 90, min = 1, max = 3650, unit = Unit.DAYS)
        Duration keyRotation,

        @Key(
                words = "allow",
                oneOf = {"allow", "deny"})
        String internal,

        @Key(value = 5, min = 1, max = 3600, unit = Unit.SECONDS)
        Duration dnsTtl,

        @Key(value = 2, min = 1, max = 3600, unit = Unit.SECONDS)
        Duration dnsNegativeTtl,

        @Key(
                words = "internet",
                oneOf = {"internet", "list", "none"})
        String egress,

        @Key(form = "\\[[0-9a-f:.]{2,45}/[0-9]{1,3}\\]:[1-9][0-9]{0,4}")
        List<String> egressList,

        @Key(
                words = "auto",
                oneOf = {"auto", "always"})
        String egressNat,

        @Key(form = "[0-9a-f:.]{2,45}(/[0-9]{1,3})?") List<String> allowedPrivateRanges,

        @Key(max = 1) boolean egressMail,

        @Key(form = "[0-9.]{7,15}/[0-9]{1,2}") List<String> ipv4Pool,

        @Key(form = "[0-9.]{7,15}(/[0-9]{1,2})?") List<String> ipv4Excluded,

        @Key(value = 10000, min = 100, max = 1000000) int flowsPerInstance,

        @Key(value = 500, min = 10, max = 100000) int newFlowsPerSecond) {
    public NetworkSection {
        egressList = List.copyOf(egressList);
        allowedPrivateRanges = List.copyOf(allowedPrivateRanges);
        ipv4Pool = List.copyOf(ipv4Pool);
        ipv4Excluded = List.copyOf(ipv4Excluded);
    }
}
