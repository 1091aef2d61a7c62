package dev.vt.backup.format;

import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The ancestry of a PostgreSQL timeline, which determines the WAL segments that a recovery to it reads. The name of a segment is its timeline, the
 * upper 32 bits of its position, and its number within those 4 GiB. Pure.
 *
 * @param ancestors oldest first
 */
public record WalHistory(long timeline, List<Ancestor> ancestors) {
    public static final int SEGMENT_BYTES = 4 << 20;

    private static final long SEGMENTS_PER_4_GIB = (1L << 32) / SEGMENT_BYTES;
    private static final Pattern LINE = Pattern.compile("(?m)^(\\d{1,9})\t([0-9A-F]{1,8})/([0-9A-F]{1,8})\\b");

    /** @param end the number of the segment in which the next timeline starts. That one has a copy of the segment's beginning */
    public record Ancestor(long timeline, long end) {}

    public WalHistory {
        ancestors = List.copyOf(ancestors);
    }

    /** @param file the timeline's history file; may be empty */
    public static WalHistory parse(long timeline, String file) {
        return new WalHistory(
                timeline,
                LINE.matcher(file)
                        .results()
                        .map(line -> new Ancestor(
                                Long.parseLong(line.group(1)),
                                Long.parseLong(line.group(2), 16) * SEGMENTS_PER_4_GIB
                                        + Long.parseLong(line.group(3), 16) / SEGMENT_BYTES))
                        .toList());
    }

    public static String fileName(long timeline) {
        return "%08X.history".formatted(timeline);
    }

    /** @param name of a segment or a history file */
    public static long timelineOf(String name) {
        return HexFormat.fromHexDigitsToLong(name, 0, 8);
    }

    public static long numberOf(String segment) {
        return HexFormat.fromHexDigitsToLong(segment, 8, 16) * SEGMENTS_PER_4_GIB
                + HexFormat.fromHexDigitsToLong(segment, 16, 24);
    }

    /** Returns the name under which a recovery reads a segment. */
    public String segment(long number) {
        long owner = ancestors.stream()
                .filter(ancestor -> number < ancestor.end())
                .findFirst()
                .map(Ancestor::timeline)
                .orElse(timeline);
        return "%08X%08X%08X".formatted(owner, number / SEGMENTS_PER_4_GIB, number % SEGMENTS_PER_4_GIB);
    }

    /** Whether a recovery reads this segment. */
    public boolean includes(String segment) {
        return segment(numberOf(segment)).equals(segment);
    }

    /** Whether all WAL that precedes this segment on its timeline is part of this history. */
    public boolean reaches(String segment) {
        return timelineOf(segment) == timeline
                || ancestors.stream()
                        .anyMatch(ancestor ->
                                ancestor.timeline() == timelineOf(segment) && numberOf(segment) <= ancestor.end());
    }
}
