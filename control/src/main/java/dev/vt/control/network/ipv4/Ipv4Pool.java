package dev.vt.control.network.ipv4;

import dev.vt.control.cluster.config.Ipv4Range;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which addresses there are to give (A7). Pure.
 *
 * @param ranges the operator's, in order
 * @param excluded what is in them and not given
 */
record Ipv4Pool(List<Ipv4Range> ranges, List<Ipv4Range> excluded) {
    Ipv4Pool {
        ranges = List.copyOf(ranges);
        excluded = List.copyOf(excluded);
    }

    static Ipv4Pool of(List<String> ranges, List<String> excluded) {
        return new Ipv4Pool(
                ranges.stream().map(Ipv4Range::parse).toList(),
                excluded.stream().map(Ipv4Range::parse).toList());
    }

    /** The first that nobody has and that does not cool down. */
    Optional<String> free(Set<String> taken) {
        return addresses().filter(address -> !taken.contains(address)).findFirst();
    }

    /** All that may be given, in order. */
    Stream<String> addresses() {
        return ranges.stream()
                .flatMap(Ipv4Range::addresses)
                .filter(address -> excluded.stream().noneMatch(range -> range.contains(address)))
                .map(Ipv4Range::text);
    }
}
