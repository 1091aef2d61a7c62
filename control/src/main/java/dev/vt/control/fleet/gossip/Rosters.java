package dev.vt.control.fleet.gossip;

import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.crypto.masterkey.MasterKeyUnavailableException;
import dev.vt.control.crypto.masterkey.SealBrokenException;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.Nodes;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the {@link Roster}, and caches it briefly because every heartbeat needs it. Thread-safe. */
final class Rosters {
    private static final Logger log = LoggerFactory.getLogger(Rosters.class);
    private static final Duration MAX_AGE = Duration.ofMillis(1500);

    private record Cached(Roster roster, long readAtNanos) {}

    private final Clusters clusters;
    private final Servers servers;
    private final Nodes nodes;
    private final KeyRings rings;
    private volatile @Nullable Cached cached;

    Rosters(Clusters clusters, Servers servers, Nodes nodes, KeyRings rings) {
        this.clusters = clusters;
        this.servers = servers;
        this.nodes = nodes;
        this.rings = rings;
    }

    Roster get() {
        Cached known = cached;
        if (known == null || System.nanoTime() - known.readAtNanos() > MAX_AGE.toNanos()) {
            known = new Cached(read(), System.nanoTime());
            cached = known;
        }
        return known.roster();
    }

    /** Returns whether the cluster spanned regions when it was last read. */
    boolean knownToSpanRegions() {
        Cached known = cached;
        return known != null && known.roster().spansRegions();
    }

    /** Returns the addresses of the nodes as last read, without touching the database. */
    Map<String, InetAddress> knownNodes() {
        Cached known = cached;
        return known == null ? Map.of() : known.roster().nodes();
    }

    private Roster read() {
        Map<String, InetAddress> addresses = new TreeMap<>();
        List<Servers.Server> live = servers.live();
        Set<String> regions = new HashSet<>();
        live.forEach(server -> regions.add(server.region()));
        for (Node node : nodes.all()) {
            if (node.state() != NodeState.Admission.REVOKED) {
                regions.add(node.region());
                node.underlayAddress().ifPresent(address -> addresses.put(node.id(), address));
            }
        }
        String clusterId = clusters.require().id();
        try {
            return new Roster(clusterId, live, addresses, rings.current().orElse(null), true, regions.size() > 1);
        } catch (MasterKeyUnavailableException | SealBrokenException e) {
            log.debug("cannot read the gossip keys", e);
            return new Roster(clusterId, live, addresses, null, false, regions.size() > 1);
        }
    }
}
