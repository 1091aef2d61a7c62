package dev.vt.agent.network;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.NodeNetwork;
import dev.vt.kernel.Json;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import dev.vt.overlay.filter.PacketFilter;
import dev.vt.overlay.filter.TapGuard;
import dev.vt.overlay.filter.Traffic;
import dev.vt.runtime.host.HostCommand.CommandException;
import dev.vt.runtime.host.NetworkNamespace;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The counters and guest routes that heartbeats report. Read under the lock of {@link HostNetwork}, and reported from any thread. */
final class NetworkReadings {
    private static final Logger log = LoggerFactory.getLogger(NetworkReadings.class);

    private final PacketFilter filter;
    private final TapGuard guard;
    private volatile Map<String, Long> drops = Map.of();
    private volatile Map<String, Traffic> traffic = Map.of();
    private volatile List<String> addresses = List.of();

    NetworkReadings(PacketFilter filter, TapGuard guard) {
        this.filter = filter;
        this.guard = guard;
    }

    /** Reads the drop and traffic counters and the guest routes for the next heartbeats. */
    void read(NodeNetwork network) {
        try {
            Map<String, Long> counted = new TreeMap<>(filter.drops());
            counted.put("spoofed", guard.spoofed());
            drops = counted;
            traffic = filter.traffic();
            addresses = guestAddresses(network);
        } catch (CommandException e) {
            log.warn("drop counters and routes could not be read", e);
        }
    }

    /**
     * Returns the instance addresses that have a host route, regardless of who added it. Servers compare them with
     * their allocations to find stray addresses.
     */
    private static List<String> guestAddresses(NodeNetwork network) {
        Subnet subnet = Subnet.parse(network.subnet());
        return Json.parse(NetworkNamespace.OWN.run("ip", "-6", "-j", "route", "show"))
                .valueStream()
                .map(route -> route.path("dst").asText())
                .filter(to -> to.indexOf(':') >= 0 && to.indexOf('/') < 0)
                .filter(to -> subnet.isInstance(Ipv6Prefix.parse(to)))
                .map(to -> Ipv6Prefix.parse(to).address())
                .sorted()
                .toList();
    }

    void addTo(ObjectNode out) {
        out.set("drops", Json.toTree(drops));
        out.set("traffic", Json.toTree(traffic));
        out.set("addresses", Json.toTree(addresses));
    }
}
