package dev.vt.kernel;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The regions that a process names.
 *
 * @param counts replicas by region; regions with 0 are dropped
 * @param fallback the regions that stand in for an unavailable one, in order of preference
 */
public record RegionCounts(Map<String, Integer> counts, List<String> fallback) {
    public static final RegionCounts NONE = new RegionCounts(Map.of(), List.of());

    public RegionCounts {
        SortedMap<String, Integer> named = new TreeMap<>(counts);
        named.values().removeIf(count -> count == 0);
        counts = Collections.unmodifiableSortedMap(named);
        fallback = List.copyOf(fallback);
    }

    public boolean namesRegions() {
        return !counts.isEmpty();
    }

    public int total() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Returns the regions by descending count, then by name. */
    public List<String> ranked() {
        return counts.keySet().stream()
                .sorted(Comparator.comparingInt(region -> -counts.getOrDefault(region, 0)))
                .toList();
    }

    /**
     * Divides a number of replicas among the regions, in the proportions of their counts. Each replica goes to the region that has the
     * smallest part of its count, so every region gets one before any gets two, and scaling up never takes one from a region.
     */
    public SortedMap<String, Integer> shares(int replicas) {
        SortedMap<String, Integer> shares = new TreeMap<>();
        List<String> ranked = ranked();
        ranked.forEach(region -> shares.put(region, 0));
        Comparator<String> byFill = (one, other) -> Integer.compare(
                shares.getOrDefault(one, 0) * counts.getOrDefault(other, 0),
                shares.getOrDefault(other, 0) * counts.getOrDefault(one, 0));
        for (int i = 0; i < replicas && !ranked.isEmpty(); i++) {
            shares.merge(Collections.min(ranked, byFill), 1, Integer::sum);
        }
        return shares;
    }

    /** Returns a phrase such as {@code 2 in fra, 1 in iad; fallback sin}. */
    public String describe(int replicas) {
        return shares(replicas).entrySet().stream()
                        .map(share -> share.getValue() + " in " + share.getKey())
                        .collect(Collectors.joining(", "))
                + (fallback.isEmpty() ? "" : "; fallback " + String.join(", ", fallback));
    }
}
