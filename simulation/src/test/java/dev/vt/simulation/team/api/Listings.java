package dev.vt.simulation.team.api;

import dev.vt.eventlog.StoredEvent;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The newest resources of each kind, from which actions choose. A list is read again only after an event about its kind. */
public final class Listings {
    /** Their events have another name, or they also change with those of other resources. */
    private static final Set<Kind> UNCACHED = EnumSet.of(
            Kind.VOLUME, Kind.VM_SNAPSHOT, Kind.OPERATION, Kind.TEMPLATE, Kind.MEMBER, Kind.PRINCIPAL, Kind.EXEC);

    private final Api api;
    private final Map<Kind, Map<String, Item>> seen = new EnumMap<>(Kind.class);
    private final Map<String, Map<List<String>, List<Item>>> lists = new HashMap<>();

    Listings(Api api) {
        this.api = api;
    }

    public List<Item> of(Kind kind, String... parent) {
        return UNCACHED.contains(kind)
                ? read(kind, parent)
                : lists.computeIfAbsent(kind.name().toLowerCase(Locale.ROOT), _ -> new HashMap<>())
                        .computeIfAbsent(List.of(parent), _ -> read(kind, parent));
    }

    /** Includes deleted resources, and those of other parents. */
    public List<Item> everSeen(Kind kind) {
        return List.copyOf(seen.getOrDefault(kind, Map.of()).values());
    }

    private List<Item> read(Kind kind, String... parent) {
        List<Item> items = api.newest(kind, parent);
        items.forEach(item -> seen.computeIfAbsent(kind, _ -> new TreeMap<>()).put(item.id(), item));
        return items;
    }

    void invalidate(StoredEvent event) {
        lists.remove(event.type().substring(0, event.type().indexOf('.')));
    }
}
