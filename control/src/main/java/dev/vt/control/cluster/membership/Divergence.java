package dev.vt.control.cluster.membership;

import dev.vt.eventlog.ViewDigests;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Determines which servers have diverged, from the hashes that they report for the same event. Pure. */
final class Divergence {
    private Divergence() {}

    /**
     * Returns the servers whose hash differs from the majority's or, without a majority, from the leader's. If there is
     * neither, no server is reported.
     *
     * @param hashes by server id, for the servers that responded and have the event
     * @param servers the total number of servers, including those that did not respond
     * @param leader the leader's id, or empty if it is unknown
     */
    static Set<String> diverged(Map<String, String> hashes, int servers, String leader) {
        Map<String, Long> counts =
                hashes.values().stream().collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        String right = counts.entrySet().stream()
                .filter(entry -> entry.getValue() * 2 > servers)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(() -> hashes.getOrDefault(leader, ""));
        Set<String> wrong = new TreeSet<>();
        if (!right.isEmpty()) {
            hashes.forEach((server, hash) -> {
                if (!hash.equals(right)) {
                    wrong.add(server);
                }
            });
        }
        return wrong;
    }

    /**
     * Returns the diverged views of each server, by applying {@link #diverged} to every view at every event that has
     * digests. A server may lack a digest because it skipped that event or runs other code, and it might have completed
     * a majority. The leader therefore breaks a tie only if all responding servers have the digest.
     *
     * @param kept the digests of each responding server, by id
     */
    static SortedMap<String, SortedSet<String>> viewsDiverged(
            Map<String, List<ViewDigests>> kept, int servers, String leader) {
        Map<Long, Map<String, Map<String, String>>> byEventAndView = new TreeMap<>();
        kept.forEach((server, all) -> all.forEach(one -> one.digests()
                .forEach((view, digest) -> byEventAndView
                        .computeIfAbsent(one.eventId(), event -> new TreeMap<>())
                        .computeIfAbsent(view, name -> new TreeMap<>())
                        .put(server, digest))));
        SortedMap<String, SortedSet<String>> wrong = new TreeMap<>();
        byEventAndView
                .values()
                .forEach(views -> views.forEach((view, digests) -> {
                    String decides = digests.size() == kept.size() ? leader : "";
                    diverged(digests, servers, decides)
                            .forEach(server -> wrong.computeIfAbsent(server, id -> new TreeSet<>())
                                    .add(view));
                }));
        return wrong;
    }
}
