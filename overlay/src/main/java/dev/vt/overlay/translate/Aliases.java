package dev.vt.overlay.translate;

import dev.vt.overlay.address.Ipv4Addresses;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Translation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The IPv4 addresses that stand for IPv6 hosts outside the cluster. Each guest has its own set, so that it cannot
 * redirect or evict another's. When a set is full, the alias that was resolved longest ago is reused. Not thread-safe.
 */
public final class Aliases {
    private static final Ipv6Prefix RANGE = Translation.prefix(Ipv4Addresses.ALIASES);
    static final int PER_GUEST = 1 << 128 - RANGE.length();

    /** @param guest the IPv4 address of the guest for which {@code address} stands for {@code host} */
    public record Alias(String guest, String address, Ipv6Prefix host) {}

    private final Map<String, SequencedMap<Ipv6Prefix, Alias>> byGuest = new HashMap<>();

    /** Returns the alias of a host if it has one, and protects it from reuse. */
    public Optional<Alias> find(String guest, Ipv6Prefix host) {
        Optional<Alias> found = Optional.ofNullable(of(guest).get(host));
        found.ifPresent(alias -> of(guest).putLast(host, alias));
        return found;
    }

    /** Chooses the alias for a host that has none. It takes effect with {@link #add}. */
    public Alias next(String guest, Ipv6Prefix host) {
        SequencedMap<Ipv6Prefix, Alias> own = of(guest);
        Set<String> taken = new HashSet<>();
        own.values().forEach(alias -> taken.add(alias.address()));
        // Begins at .1, because some clients refuse an address that ends in .0.
        for (int i = 1; i < PER_GUEST; i++) {
            String address = Translation.extract(RANGE.plus(i));
            if (!taken.contains(address)) {
                return new Alias(guest, address, host);
            }
        }
        return new Alias(guest, own.firstEntry().getValue().address(), host);
    }

    public void add(Alias alias) {
        of(alias.guest()).values().removeIf(other -> other.address().equals(alias.address()));
        of(alias.guest()).putLast(alias.host(), alias);
    }

    public void retainGuests(Predicate<String> present) {
        byGuest.keySet().removeIf(present.negate());
    }

    public List<Alias> all() {
        return byGuest.values().stream().flatMap(own -> own.values().stream()).toList();
    }

    private SequencedMap<Ipv6Prefix, Alias> of(String guest) {
        return byGuest.computeIfAbsent(guest, _ -> new LinkedHashMap<>());
    }
}
