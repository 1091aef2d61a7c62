package dev.vt.control.postgres.database;

import dev.vt.control.framework.json.Schema.Ref;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The times to which a database can be restored, and the backups that each needs. Each primary has its own timeline, which uses the base backups
 * of its ancestors if the WAL between them is complete. Pure.
 *
 * @param spans oldest first; never empty
 */
public record RestoreWindow(List<Span> spans) {
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS'+00'").withZone(ZoneOffset.UTC);
    private static final int TIMELINE_DIGITS = 8;

    /**
     * An end of the stored WAL, and the base backups that lead to it.
     *
     * @param bases oldest first
     */
    public record Span(List<Database.BaseBackup> bases, Observation.Archived archived) {
        public Span {
            bases = List.copyOf(bases);
        }

        private Span usable() {
            return new Span(
                    bases.stream()
                            .filter(base -> !archived.unusable().contains(base.id()))
                            .toList(),
                    archived);
        }

        Instant from() {
            return bases.getFirst().consistentAt();
        }

        /** @param time within the span */
        public Database.BaseBackup baseFor(Instant time) {
            return bases.reversed().stream()
                    .filter(base -> !base.consistentAt().isAfter(time))
                    .findFirst()
                    .orElseThrow();
        }

        /**
         * Returns the PostgreSQL setting that stops recovery at a time within the span. Recovery to a time fails unless it finds a later commit, so
         * the restore point stands for all times since the last one.
         */
        public String targetFor(Instant time) {
            return time.isBefore(archived.lastCommitAt())
                    ? "recovery_target_time=" + TIMESTAMP.format(time)
                    : "recovery_target_name=" + archived.restorePoint();
        }
    }

    /** A period that cannot be restored. Its ends can be. */
    @Ref("DatabaseBackupGap")
    public record Gap(Instant since, Instant until) {}

    public RestoreWindow {
        spans = List.copyOf(spans);
    }

    public static Optional<RestoreWindow> of(List<Database.BaseBackup> all, List<Observation.Archived> timelines) {
        List<Span> spans = expected(all, timelines).stream()
                .map(Span::usable)
                .filter(span -> !span.bases().isEmpty())
                .toList();
        return spans.isEmpty() ? Optional.empty() : Optional.of(new RestoreWindow(spans));
    }

    /**
     * Returns a span for each end, as if the store lacked nothing. A base backup counts only once a stored commit follows it, because recovery
     * cannot stop before the backup's end.
     */
    public static List<Span> expected(List<Database.BaseBackup> all, List<Observation.Archived> timelines) {
        List<Span> spans = new ArrayList<>();
        for (Observation.Archived archived : timelines) {
            Set<Database.BaseBackup> inherited = archived.continues() && !spans.isEmpty()
                    ? Set.copyOf(spans.getLast().bases())
                    : Set.of();
            spans.add(new Span(
                    all.stream()
                            .filter(base -> inherited.contains(base)
                                    || (base.timeline().equals(archived.timeline())
                                            && !base.consistentAt().isAfter(archived.lastCommitAt())))
                            .toList(),
                    archived));
        }
        return spans;
    }

    /** Whether the newest base backup is known not to lead to the newest WAL. Neither list may be empty. */
    public static boolean needsBase(List<Database.BaseBackup> all, List<Observation.Archived> timelines) {
        Database.BaseBackup newest = all.getLast();
        Span last = expected(all, timelines).getLast();
        return last.bases().contains(newest)
                ? last.archived().unusable().contains(newest.id())
                : newest.timeline().compareTo(last.archived().timeline()) < 0;
    }

    public static String timelineOf(String segment) {
        return segment.substring(0, TIMELINE_DIGITS);
    }

    /** Returns the backups that the times since {@code start} need: the last one before it, and all later ones. */
    public static List<Database.BaseBackup> retained(List<Database.BaseBackup> all, Instant start) {
        long older =
                all.stream().filter(base -> base.storedAt().isBefore(start)).count();
        return all.subList((int) Math.max(0, older - 1), all.size());
    }

    public Instant from() {
        return spans.getFirst().from();
    }

    public Instant until() {
        return spans.getLast().archived().until();
    }

    /** Prefers the timeline that was current at that time, which also has the commits that a forced switchover discarded. */
    public Optional<Span> spanAt(Instant time) {
        return spans.stream()
                .filter(span -> !time.isBefore(span.from())
                        && !time.isAfter(span.archived().until()))
                .findFirst();
    }

    public List<Gap> gaps() {
        return IntStream.range(1, spans.size())
                .mapToObj(i -> new Gap(
                        spans.get(i - 1).archived().until(), spans.get(i).from()))
                .filter(gap -> gap.since().isBefore(gap.until()))
                .toList();
    }

    /** Describes the window, and the gap around a time if there is one, in whole seconds that can be restored. */
    public String describe(Instant time) {
        return "from " + seconds(from().plusSeconds(1)) + " to " + seconds(until())
                + gaps().stream()
                        .filter(gap -> time.isAfter(gap.since()) && time.isBefore(gap.until()))
                        .findFirst()
                        .map(gap -> " (except between " + seconds(gap.since()) + " and "
                                + seconds(gap.until().plusSeconds(1)) + ", for which WAL is missing)")
                        .orElse("");
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
