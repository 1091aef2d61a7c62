package dev.vt.eventlog;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The digests of a server's core views immediately after one event, for comparison between servers.
 *
 * @param digests 64 hexadecimal digits by {@code <table>@<code version>}; the version is in the key because another
 *     version may produce other rows
 */
public record ViewDigests(long eventId, SortedMap<String, String> digests) {
    public ViewDigests(long eventId, Map<String, String> digests) {
        this(eventId, new TreeMap<>(digests));
    }

    public ViewDigests {
        digests = Collections.unmodifiableSortedMap(new TreeMap<>(digests));
    }
}
