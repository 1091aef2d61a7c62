package dev.vt.control.postgres.lifecycle;

import dev.vt.backup.format.WalHistory;
import dev.vt.control.compute.exec.CommandFailedException;
import dev.vt.control.postgres.archive.Archive;
import dev.vt.control.postgres.archive.Inventory;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.Observation;
import dev.vt.control.postgres.database.RestoreWindow;
import dev.vt.control.postgres.guest.PostgresInstance;
import dev.vt.control.postgres.guest.Report;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Stores the WAL of one database, and tracks which times the store can restore. Used by one thread at a time. */
final class StoredWal {
    /** With the poll interval, this bounds the commits that are lost with a node. */
    private static final Duration CUT_EVERY = Duration.ofSeconds(20);

    /** A probe lists only the newest base backup, and a check all objects. */
    private static final Duration PROBE_EVERY = Duration.ofMinutes(1);

    private static final Duration CHECK_EVERY = Duration.ofHours(1);
    private static final int MAX_BACKFILL = 1024;

    private final Services services;
    /** Oldest first. */
    private final List<Observation.Archived> ends;

    private @Nullable Instant lostAt;
    private boolean interrupted;
    private Instant nextCut = Instant.MIN;
    private Instant nextProbe = Instant.MIN;
    private Instant nextCheck = Instant.MIN;

    StoredWal(Services services, Observation saved) {
        this.services = services;
        this.ends = new ArrayList<>(saved.timelines());
        this.lostAt = saved.backupLostAt();
    }

    Observation.@Nullable Archived last() {
        return ends.isEmpty() ? null : ends.getLast();
    }

    List<Observation.Archived> earlier() {
        return List.copyOf(ends.subList(0, Math.max(0, ends.size() - 1)));
    }

    @Nullable
    Instant lostAt() {
        return lostAt;
    }

    /** Without a store, WAL must not fill the disk, and nothing can be restored. The backups count again if their store returns. */
    void suspend(Database database, PostgresInstance instance, Report status) throws IOException {
        interrupted = true;
        nextCheck = Instant.MIN;
        ends.replaceAll(end -> end.withBases(end.continues(), baseIds(database)));
        if (!status.discardsWal() || !status.pendingSegments().isEmpty()) {
            instance.discardWal();
        }
    }

    /** Makes the primary retain its WAL for the existing base backups. */
    void resume(Database database, PostgresInstance instance, Report status) throws IOException {
        if (status.discardsWal() && !database.baseBackups().isEmpty()) {
            interrupted = true;
            instance.archive();
        }
    }

    /** Skips the segments in and after which an earlier timeline ended: the store may have a longer version from its own primary. */
    static void store(Archive archive, PostgresInstance instance, Report status, List<String> segments)
            throws IOException {
        long timeline = WalHistory.timelineOf(status.lastSegment());
        boolean inherited = segments.stream().anyMatch(segment -> WalHistory.timelineOf(segment) != timeline);
        WalHistory history = WalHistory.parse(timeline, inherited ? instance.history(timeline) : "");
        for (String segment : segments) {
            if (history.includes(segment)) {
                archive.putSegment(segment, instance.segment(segment));
            }
            instance.markStored(segment);
        }
    }

    /** Moves the end of the restore window. A database without new commits needs no new segment for that. */
    void advance(Database database, Archive archive, PostgresInstance instance, Report status, boolean urgent)
            throws IOException {
        Observation.Archived last = last();
        boolean newBase = !database.baseBackups().isEmpty()
                && (last == null
                        || database.baseBackups().getLast().consistentAt().isAfter(last.lastCommitAt()));
        boolean newSpan = last != null
                && (interrupted || !last.timeline().equals(RestoreWindow.timelineOf(status.lastSegment())));
        if (last != null && !newBase && !newSpan && status.lastCommitId() == last.lastCommitId()) {
            ends.set(ends.size() - 1, last.extendedTo(status.time()));
        } else if (newBase || newSpan || urgent || !services.now().isBefore(nextCut)) {
            Observation.Archived end = cut(archive, instance);
            if (last == null) {
                ends.add(end);
            } else if (newSpan) {
                // No base backup counts until the check has found its WAL.
                ends.add(end.withBases(link(archive, instance, last, end), baseIds(database)));
            } else {
                ends.set(ends.size() - 1, end.withBases(last.continues(), last.unusable()));
            }
            interrupted = false;
            if (newBase || newSpan) {
                nextCheck = Instant.MIN;
            }
        }
    }

    private Observation.Archived cut(Archive archive, PostgresInstance instance) throws IOException {
        nextCut = services.now().plus(CUT_EVERY);
        String restorePoint = services.context().ids().next("vt");
        Report cut = instance.cut(restorePoint);
        store(archive, instance, cut, cut.pendingSegments());
        return new Observation.Archived(restorePoint, cut.lastSegment(), cut.lastCommitId(), cut.time(), cut.time());
    }

    /** Stores what a recovery needs between two ends. Returns false if the second does not descend from the first, or if WAL was deleted. */
    private static boolean link(
            Archive archive, PostgresInstance instance, Observation.Archived from, Observation.Archived to)
            throws IOException {
        long timeline = WalHistory.timelineOf(to.lastSegment());
        try {
            String file = instance.history(timeline);
            WalHistory history = WalHistory.parse(timeline, file);
            if (!history.reaches(from.lastSegment())) {
                return false;
            }
            Set<String> stored = archive.segments();
            List<String> missing = LongStream.range(
                            WalHistory.numberOf(from.lastSegment()), WalHistory.numberOf(to.lastSegment()))
                    .mapToObj(history::segment)
                    .filter(segment -> !stored.contains(segment))
                    .limit(MAX_BACKFILL)
                    .toList();
            for (String segment : missing) {
                archive.putSegment(segment, instance.segment(segment));
            }
            archive.putHistory(timeline, file);
            return true;
        } catch (CommandFailedException deleted) {
            return false;
        }
    }

    /** Limits the restore window to what the store has, if a check is due. */
    void verify(Database database, Archive archive) throws IOException {
        Instant now = services.now();
        List<Database.BaseBackup> bases = database.baseBackups();
        if (bases.isEmpty() || (now.isBefore(nextProbe) && now.isBefore(nextCheck))) {
            return;
        }
        if (!now.isBefore(nextCheck) || !archive.has(bases.getLast())) {
            check(database, archive);
        }
        nextProbe = now.plus(PROBE_EVERY);
    }

    private void check(Database database, Archive archive) throws IOException {
        Inventory inventory = new Inventory(archive, database.baseBackups());
        List<RestoreWindow.Span> spans = RestoreWindow.expected(database.baseBackups(), ends);
        List<Observation.Archived> checked = new ArrayList<>();
        boolean lost = false;
        for (RestoreWindow.Span span : spans) {
            if (!span.bases().isEmpty() || span.equals(spans.getLast()) || !checked.isEmpty()) {
                List<String> unusable = inventory.unusable(span);
                lost |= !span.archived().unusable().containsAll(unusable);
                checked.add(span.archived().withBases(span.archived().continues(), unusable));
            }
        }
        // What retention has deleted meanwhile is no loss. The next pass repeats the check.
        if (services.databases().get(database.id()).baseBackups().containsAll(database.baseBackups())) {
            ends.clear();
            ends.addAll(checked);
            if (lost) {
                lostAt = services.now();
            } else if (ends.stream().allMatch(end -> end.unusable().isEmpty())) {
                lostAt = null;
            }
            nextCheck = services.now().plus(CHECK_EVERY);
        }
    }

    private static List<String> baseIds(Database database) {
        return database.baseBackups().stream().map(Database.BaseBackup::id).toList();
    }
}
