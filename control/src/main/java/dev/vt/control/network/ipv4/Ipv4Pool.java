package dev.vt.control.network.ipv4;

import dev.vt.control.cluster.config.Ipv4Range;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The pool of IPv4 addresses that can be allocated. Pure.
 *
 * @param ranges the configured ranges, in order
 * @param excluded the parts of those ranges that are never allocated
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

    /** Returns the first address that is neither allocated nor in cooldown. */
    Optional<String> free(Set<String> taken) {
        return addresses().filter(address -> !taken.contains(address)).findFirst();
    }

    /** Returns all allocatable addresses, in order. */
    Stream<String> addresses() {
        return ranges.stream()
                .flatMap(Ipv4Range::addresses)
                .filter(address -> excluded.stream().noneMatch(range -> range.contains(address)))
                .map(Ipv4Range::text);
    }
}
