package dev.vt.agent.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Selects the segments to delete when logs exceed the node quota: repeatedly the oldest segment of the org that uses
 * the most.
 */
final class NodeQuota {
    private record Stored(Segment segment, long bytes, long writtenMs) {}

    private NodeQuota() {}

    /** Returns the segments to delete, in order. */
    static List<Segment> excess(Path root, long maxBytes) throws IOException {
        Map<String, List<Stored>> byOrg = new HashMap<>();
        long total = 0;
        try (Stream<Path> instances = Files.isDirectory(root) ? Files.list(root) : Stream.empty()) {
            for (Path instance : instances.toList()) {
                List<Segment> segments = Segment.list(instance);
                if (segments.isEmpty()) {
                    continue;
                }
                List<Stored> org = byOrg.computeIfAbsent(
                        segments.getLast().origin().map(LogOrigin::orgId).orElse(""), id -> new ArrayList<>());
                for (Segment segment : segments) {
                    long bytes = segment.bytes();
                    total += bytes;
                    org.add(new Stored(segment, bytes, segment.written().toEpochMilli()));
                }
            }
        }
        Map<String, Long> sizes = new HashMap<>();
        Map<String, Deque<Stored>> oldest = new HashMap<>();
        byOrg.forEach((org, stored) -> {
            sizes.put(org, stored.stream().mapToLong(Stored::bytes).sum());
            stored.sort(Comparator.comparingLong(Stored::writtenMs));
            oldest.put(org, new ArrayDeque<>(stored));
        });
        List<Segment> out = new ArrayList<>();
        while (total > maxBytes) {
            String largest = sizes.entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .orElseThrow()
                    .getKey();
            Stored next = Objects.requireNonNull(oldest.get(largest)).remove();
            out.add(next.segment());
            total -= next.bytes();
            sizes.merge(largest, -next.bytes(), Long::sum);
        }
        return out;
    }
}
