package dev.vt.control.network.egress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.NodeNetwork.Destination;
import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.kernel.Json;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Translation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The outside destinations that instances may reach. Equal values grant the same access.
 *
 * @param destinations sorted and distinct; empty unless the mode is {@code LIST}
 * @param ipv4 whether IPv4 addresses are reachable too
 */
public record Egress(Mode mode, List<Destination> destinations, boolean ipv4) {
    /** The egress mode that users set. */
    public enum Mode {
        INTERNET,
        LIST,
        NONE;

        String wire() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Mode of(String wire) {
            return valueOf(wire.toUpperCase(Locale.ROOT));
        }
    }

    /** The stored and API value for "IPv4 is reachable", by whichever path the node takes. */
    static final String NAT64 = "nat64";

    static final String OFF = "off";

    /** The default for an environment. */
    public static final Egress INTERNET = new Egress(Mode.INTERNET, List.of(), true);

    private static final Egress NONE = new Egress(Mode.NONE, List.of(), false);

    public Egress {
        destinations = destinations.stream()
                .distinct()
                .sorted(Comparator.comparing(Destination::cidr).thenComparingInt(Destination::port))
                .toList();
    }

    /** Returns the cluster's limit, which no environment can exceed. */
    public static Egress clusterLimit(NetworkSection config) {
        return new Egress(
                Mode.of(config.egress()),
                config.egress().equals("list")
                        ? config.egressList().stream().map(Egress::destination).toList()
                        : List.of(),
                true);
    }

    /** Parses {@code [cidr]:port}, which was validated when the configuration was set. */
    private static Destination destination(String text) {
        int end = text.lastIndexOf("]:");
        return new Destination(
                Translation.prefix(text.substring(1, end)).toString(), Integer.parseInt(text.substring(end + 2)));
    }

    /** Returns the intersection with a limit. Two prefixes are always either disjoint or nested. */
    public Egress within(Egress limit) {
        if (mode == Mode.NONE || limit.mode == Mode.NONE) {
            return NONE;
        }
        if (limit.mode == Mode.INTERNET) {
            return this;
        }
        if (mode == Mode.INTERNET) {
            return new Egress(Mode.LIST, limit.destinations, ipv4);
        }
        return new Egress(
                Mode.LIST,
                destinations.stream()
                        .flatMap(mine -> limit.destinations.stream().flatMap(theirs -> common(mine, theirs).stream()))
                        .toList(),
                ipv4);
    }

    private static Optional<Destination> common(Destination a, Destination b) {
        Ipv6Prefix first = Ipv6Prefix.parse(a.cidr());
        Ipv6Prefix second = Ipv6Prefix.parse(b.cidr());
        return a.port() != b.port()
                ? Optional.empty()
                : Stream.of(a, b)
                        .filter(each -> first.contains(Ipv6Prefix.parse(each.cidr()))
                                && second.contains(Ipv6Prefix.parse(each.cidr())))
                        .findFirst();
    }

    ObjectNode json() {
        ObjectNode out = Json.object().put("mode", mode.wire()).put("ipv4", ipv4 ? NAT64 : OFF);
        ArrayNode rules = out.putArray("rules");
        destinations.forEach(to -> rules.addObject().put("cidr", to.cidr()).put("port", to.port()));
        return out;
    }

    static Egress parse(JsonNode json) {
        List<Destination> rules = new ArrayList<>();
        json.path("rules")
                .forEach(rule -> rules.add(new Destination(
                        rule.path("cidr").asText(), rule.path("port").asInt())));
        return new Egress(
                Mode.of(json.path("mode").asText()),
                rules,
                json.path("ipv4").asText().equals(NAT64));
    }
}
