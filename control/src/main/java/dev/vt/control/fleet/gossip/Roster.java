package dev.vt.control.fleet.gossip;

import dev.vt.control.cluster.membership.Servers;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The enrolled machines and the gossip keys, according to the log.
 *
 * @param nodes the advertised address of each node that is not revoked, by id
 * @param ring null until the leader has created it, and if this server cannot read it
 * @param keysReadable false if this server lacks the master key
 * @param spansRegions whether the servers and nodes are not all in the same region
 */
record Roster(
        String clusterId,
        List<Servers.Server> servers,
        Map<String, InetAddress> nodes,
        @Nullable KeyRing ring,
        boolean keysReadable,
        boolean spansRegions) {
    int size() {
        return servers.size() + nodes.size();
    }
}
