package dev.vt.control.postgres.archive;

import dev.vt.backup.format.WalHistory;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.RestoreWindow;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Compares the objects in a store with those that restores need. Only a drill checks their content. Used by one thread. */
public final class Inventory {
    private final Archive archive;
    private final Set<String> segments;
    private final Set<Database.BaseBackup> complete = new HashSet<>();

    public Inventory(Archive archive, List<Database.BaseBackup> bases) throws IOException {
        this.archive = archive;
        this.segments = archive.segments();
        for (Database.BaseBackup base : bases) {
            if (archive.has(base)) {
                complete.add(base);
            }
        }
    }

    /** Returns the ids of the span's base backups that are incomplete, or lack WAL up to its end. */
    public List<String> unusable(RestoreWindow.Span span) throws IOException {
        WalHistory history = history(span);
        long missing = lastMissing(history, span.archived().lastSegment());
        return span.bases().stream()
                .filter(base -> !complete.contains(base)
                        || !history.includes(base.firstSegment())
                        || WalHistory.numberOf(base.firstSegment()) <= missing)
                .map(Database.BaseBackup::id)
                .toList();
    }

    private long lastMissing(WalHistory history, String end) {
        long number = WalHistory.numberOf(end);
        while (segments.contains(history.segment(number))) {
            number--;
        }
        return number;
    }

    private WalHistory history(RestoreWindow.Span span) throws IOException {
        long timeline = WalHistory.timelineOf(span.archived().lastSegment());
        try {
            return WalHistory.parse(timeline, span.archived().continues() ? archive.history(timeline) : "");
        } catch (DamagedArchiveException e) {
            // The base backups of its own timeline need no history.
            return new WalHistory(timeline, List.of());
        }
    }
}
