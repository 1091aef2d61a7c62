package dev.vt.eventlog;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of replaying the whole log into a scratch schema and comparing it with the live views.
 *
 * @param head the last event that was compared
 * @param chainHash the chain hash of that event
 * @param digests the digest of each live table, by name
 * @param chainIntact whether ids, sequences and hashes are consistent and have no gaps
 * @param differences descriptions of the mismatches; empty if the views match the log
 */
public record Verification(
        long head, String chainHash, SortedMap<String, String> digests, boolean chainIntact, List<String> differences) {
    public Verification {
        digests = new TreeMap<>(digests);
        differences = List.copyOf(differences);
    }

    public boolean ok() {
        return differences.isEmpty();
    }
}
