package dev.vt.overlay.filter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.node.NodeNetwork;
import dev.vt.kernel.Json;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.host.NetworkNamespace;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads a plan's table into nftables and reads its counters. Calls block for tens of milliseconds. Not thread-safe. */
public final class PacketFilter {
    private static final Logger log = LoggerFactory.getLogger(PacketFilter.class);

    private final NetworkNamespace namespace;
    private final FilterScope scope;
    private final List<String> servers;
    private @Nullable NodeNetwork loaded;
    private long loadedRevision;
    private Map<String, Long> before = Map.of();
    private Map<String, Long> metered = Map.of();

    /** @param servers see {@link FilterTable#text} */
    public PacketFilter(NetworkNamespace namespace, FilterScope scope, List<String> servers) {
        this.scope = scope;
        this.namespace = namespace;
        this.servers = List.copyOf(servers);
    }

    /**
     * Replaces the table, unless this network is already loaded.
     *
     * @throws dev.vt.runtime.host.HostCommand.CommandException if loading fails; the old table stays active
     */
    public void apply(NodeNetwork network, long revision) {
        if (!network.equals(loaded)) {
            keepCounts();
            namespace.run(List.of("nft", "-f", "-"), FilterTable.text(scope, network, servers, revision));
            loaded = network;
            loadedRevision = revision;
        }
    }

    /** Returns whether the last loaded table is still active. Another program may have flushed it. */
    public boolean isLoaded() {
        try {
            return namespace
                    .run("nft", "--terse", "list", "table", "inet", scope.table())
                    .contains("comment \"revision " + loadedRevision + "\"");
        } catch (HostCommand.CommandException absent) {
            log.debug("packet filter table not found", absent);
            return false;
        }
    }

    /** Makes the next {@link #apply} load the table unconditionally. */
    public void forget() {
        loaded = null;
    }

    /** Deletes the table if it exists. */
    public void remove() {
        namespace.run(List.of("nft", "-f", "-"), FilterTable.removal(scope));
        loaded = null;
    }

    /** Saves the counters, because a new table starts from zero. */
    private void keepCounts() {
        if (loaded != null) {
            try {
                before = drops();
                metered = meters();
            } catch (HostCommand.CommandException e) {
                log.debug("could not read the counters of the previous table", e);
            }
        }
    }

    /**
     * Returns the packets dropped by each rule since this filter first loaded a table.
     *
     * @throws dev.vt.runtime.host.HostCommand.CommandException if there is no table
     */
    public Map<String, Long> drops() {
        Map<String, Long> out = new TreeMap<>(before);
        counters()
                .filter(counter -> !TrafficCounters.isMeter(counter.path("name").asText()))
                .forEach(counter -> out.merge(
                        counter.path("name").asText(), counter.path("packets").asLong(), Long::sum));
        return out;
    }

    /**
     * Returns each environment's external traffic since this filter first loaded a table.
     *
     * @throws dev.vt.runtime.host.HostCommand.CommandException if there is no table
     */
    public Map<String, Traffic> traffic() {
        return TrafficCounters.of(meters());
    }

    private Map<String, Long> meters() {
        Map<String, Long> out = new TreeMap<>(metered);
        counters()
                .filter(counter -> TrafficCounters.isMeter(counter.path("name").asText()))
                .forEach(counter -> {
                    String name = counter.path("name").asText();
                    String unit = name.startsWith(TrafficCounters.FLOWS) ? "packets" : "bytes";
                    out.merge(name, counter.path(unit).asLong(), Long::sum);
                });
        return out;
    }

    private Stream<JsonNode> counters() {
        return Json.parse(namespace.run("nft", "-j", "list", "counters", "table", "inet", scope.table()))
                .path("nftables")
                .valueStream()
                .map(entry -> entry.path("counter"))
                .filter(counter -> !counter.isMissingNode());
    }
}
