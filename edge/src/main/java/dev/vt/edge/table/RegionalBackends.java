package dev.vt.edge.table;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The backends of one route in one region.
 *
 * @param backends sorted by instance id; not empty
 */
public record RegionalBackends(Region region, List<Backend> backends) {
    public RegionalBackends {
        backends = List.copyOf(backends);
    }

    static List<RegionalBackends> of(List<Backend> backends) {
        return backends.stream()
                .collect(Collectors.groupingBy(Backend::region, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(each -> new RegionalBackends(each.getKey(), each.getValue()))
                .toList();
    }

    /** Sorts by preference. The ranks are read once, because the prober may change them meanwhile. */
    static List<RegionalBackends> nearestFirst(List<RegionalBackends> groups) {
        return groups.stream()
                .map(group -> Map.entry(group.region().rank(), group))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }
}
