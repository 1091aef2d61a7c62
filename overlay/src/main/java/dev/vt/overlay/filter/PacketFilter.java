package dev.vt.overlay.filter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.node.NodeNetwork;
import dev.vt.kernel.Json;
import dev.vt.overlay.address.Ipv4Addresses;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Translation;
import dev.vt.overlay.translate.Aliases;
import dev.vt.overlay.translate.Aliases.Alias;
import dev.vt.overlay.translate.Uplink;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.host.NetworkNamespace;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a plan's table into nftables, adds aliases to it and reads its counters. Calls block for tens of milliseconds.
 * Not thread-safe.
 */
public final class PacketFilter {
    private static final Logger log = LoggerFactory.getLogger(PacketFilter.class);
    private static final String ALIAS_MAP = "map " + NatRules.ALIASES;

    private final NetworkNamespace namespace;
    private final FilterScope scope;
    private final List<String> servers;
    private @Nullable NodeNetwork loaded;
    private Uplink loadedUplink = Uplink.BOTH;
    private @Nullable Aliases aliases;
    private @Nullable TableListing listing;
    /** The totals of earlier tables, by counter. */
    private Map<String, Long> before = Map.of();
    /** The totals at the last reading, which survive the deletion of the table. */
    private Map<String, Long> totals = Map.of();

    /** @param servers see {@link FilterTable#text} */
    public PacketFilter(NetworkNamespace namespace, FilterScope scope, List<String> servers) {
        this.scope = scope;
        this.namespace = namespace;
        this.servers = List.copyOf(servers);
    }

    /**
     * Replaces the table, unless it is already loaded for this network and uplink.
     *
     * @throws dev.vt.runtime.host.HostCommand.CommandException if loading fails; the old table stays active
     */
    public void apply(NodeNetwork network, Uplink uplink, long revision) {
        if (!network.equals(loaded) || !uplink.equals(loadedUplink)) {
            readLastCounts();
            Ipv4Addresses members = Ipv4Addresses.of(network);
            aliases().retainGuests(guest -> members.member(guest).isPresent());
            namespace.run(
                    List.of("nft", "-f", "-"),
                    FilterTable.text(scope, network, servers, uplink, aliases().all(), revision));
            before = totals;
            listing = list().withoutElements(ALIAS_MAP);
            loaded = network;
            loadedUplink = uplink;
        }
    }

    /**
     * Returns the IPv4 address by which a guest reaches an IPv6 host, and adds it to the table if it is new.
     *
     * @throws dev.vt.runtime.host.HostCommand.CommandException if it could not be added
     */
    public String alias(String guest, Ipv6Prefix host) {
        Optional<Alias> known = aliases().find(guest, host);
        if (known.isPresent()) {
            return known.get().address();
        }
        Alias alias = aliases().next(guest, host);
        String map = " element inet " + scope.table() + " " + NatRules.ALIASES;
        String removal = aliases().all().stream()
                .filter(old -> old.guest().equals(guest) && old.address().equals(alias.address()))
                .map(old -> "delete" + map + " { " + NatRules.element(scope, old) + " }\n")
                .collect(Collectors.joining());
        namespace.run(
                List.of("nft", "-f", "-"), removal + "add" + map + " { " + NatRules.element(scope, alias) + " }\n");
        aliases().add(alias);
        return alias.address();
    }

    /** Reads the aliases of an earlier agent from the table once, because guests may have cached them. */
    private Aliases aliases() {
        if (aliases == null) {
            aliases = new Aliases();
            try {
                Json.parse(namespace.run("nft", "-j", "list", "map", "inet", scope.table(), NatRules.ALIASES))
                        .path("nftables")
                        .valueStream()
                        .flatMap(entry -> entry.path("map").path("elem").valueStream())
                        .map(element -> new Alias(
                                Translation.extract(address(element.at("/0/concat/0"))),
                                Translation.extract(address(element.at("/0/concat/1"))),
                                address(element.path(1))))
                        .forEach(aliases::add);
            } catch (HostCommand.CommandException absent) {
                log.debug("no aliases in the packet filter", absent);
            }
        }
        return aliases;
    }

    private static Ipv6Prefix address(JsonNode text) {
        return Ipv6Prefix.parse(text.asText());
    }

    /**
     * Returns whether the last loaded table is active and unchanged. Another program may have deleted, emptied or edited it.
     *
     * @throws dev.vt.runtime.host.HostCommand.CommandException if the table cannot be listed
     */
    public boolean isLoaded() {
        TableListing actual = list();
        // The first check covers a flush between the load and its listing.
        return actual.hasRules("forward")
                && actual.withoutElements(ALIAS_MAP).equals(listing)
                && actual.elements().getOrDefault(ALIAS_MAP, Set.of()).size()
                        == aliases().all().size();
    }

    private TableListing list() {
        return TableListing.read(namespace, "inet " + scope.table());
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
    private void readLastCounts() {
        if (listing != null) {
            try {
                readCounts();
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
        return counts(name -> !TrafficCounters.isMeter(name));
    }

    /**
     * Returns each environment's external traffic since this filter first loaded a table.
     *
     * @throws dev.vt.runtime.host.HostCommand.CommandException if there is no table
     */
    public Map<String, Traffic> traffic() {
        return TrafficCounters.of(counts(TrafficCounters::isMeter));
    }

    private Map<String, Long> counts(Predicate<String> names) {
        readCounts();
        Map<String, Long> out = new TreeMap<>(totals);
        out.keySet().removeIf(names.negate());
        return out;
    }

    private void readCounts() {
        Map<String, Long> out = new TreeMap<>(totals);
        counters().forEach(counter -> {
            String name = counter.path("name").asText();
            boolean bytes = TrafficCounters.isMeter(name) && !name.startsWith(TrafficCounters.FLOWS);
            out.put(
                    name,
                    before.getOrDefault(name, 0L)
                            + counter.path(bytes ? "bytes" : "packets").asLong());
        });
        totals = out;
    }

    private Stream<JsonNode> counters() {
        return Json.parse(namespace.run("nft", "-j", "list", "counters", "table", "inet", scope.table()))
                .path("nftables")
                .valueStream()
                .map(entry -> entry.path("counter"))
                .filter(counter -> !counter.isMissingNode());
    }
}
