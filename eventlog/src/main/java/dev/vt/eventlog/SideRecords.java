package dev.vt.eventlog;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads side records; they change only by the side operations of a batch. Thread-safe. */
public interface SideRecords {
    Optional<SideRecord> find(String kind, String key);

    /**
     * Returns at most {@code limit} (1 to 1000) records with keys after {@code afterKey}, in key order. An empty key
     * starts at the first.
     */
    List<SideRecord> list(String kind, String afterKey, int limit);

    /** Returns the number of records of each kind ({@code vt_side_records}). */
    Map<String, Long> counts();
}
