package dev.vt.agent.log;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.LogQuery;
import dev.vt.kernel.Json;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Runs log queries against the segments on disk, on the caller's thread. The disk is the buffer, so a slow receiver
 * slows only this reader and uses no memory. History is always delivered in full. A follower that stays more than 1 MiB
 * behind receives a gap and skips ahead.
 */
public final class LogReader {
    private static final Duration POLL = Duration.ofSeconds(1);
    /** The keep-alive interval while a query finds nothing. */
    private static final long KEEP_ALIVE_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long MAX_BEHIND = 1 << 20;
    /** A follower may lag this long without a gap, to allow for bursts. */
    private static final Duration BURST = Duration.ofSeconds(5);

    private static final int LAG_CHECK_INTERVAL = 32;

    private final LogStore store;
    private final long maxBehind;
    private final Duration burst;

    /** Creates a reader for interactive use, which skips ahead when a follower lags. */
    public LogReader(LogStore store) {
        this(store, MAX_BEHIND, BURST);
    }

    LogReader(LogStore store, long maxBehind, Duration burst) {
        this.store = store;
        this.maxBehind = maxBehind;
        this.burst = burst;
    }

    /** Creates a reader that never skips lines. */
    public static LogReader lossless(LogStore store) {
        return new LogReader(store, Long.MAX_VALUE, BURST);
    }

    /** Receives the results of a query. */
    public interface Sink {
        /** @param record a log line or a gap, in the JSON form that users see */
        void record(ObjectNode record) throws InterruptedException;

        /** Marks the end of history. Later records are new. */
        void head() throws InterruptedException;

        /** Signals that the query is still running but has found nothing recently. */
        void reading() throws InterruptedException;

        /** Polled between records and while waiting. */
        boolean isCancelled();
    }

    /**
     * Runs a query. Records are ordered by boot and sequence number within an instance, and by time across instances.
     * Returns at the end of history or, when following, on cancellation.
     */
    public void read(LogQuery query, Sink sink) throws IOException, InterruptedException {
        Filter filter = Filter.of(query);
        KeepAlive keepAlive = new KeepAlive(sink);
        List<Cursor> cursors = new ArrayList<>();
        try {
            for (String instance : query.instances()) {
                cursors.add(
                        new Cursor(instance, Optional.ofNullable(query.after().get(instance)), filter, keepAlive));
            }
            long seen = store.version();
            Integer tail = query.tailLines();
            if (tail != null) {
                tail(cursors, tail, sink);
            } else {
                merge(cursors, sink);
            }
            sink.head();
            cursors.forEach(Cursor::live);
            while (query.follow() && !sink.isCancelled()) {
                long next = store.version();
                if (next == seen) {
                    store.awaitGrowth(seen, POLL);
                }
                seen = store.version();
                merge(cursors, sink);
            }
        } finally {
            for (Cursor cursor : cursors) {
                cursor.close();
            }
        }
    }

    private static void merge(List<Cursor> cursors, Sink sink) throws IOException, InterruptedException {
        PriorityQueue<Head> heads = new PriorityQueue<>(
                Comparator.comparingLong(head -> head.found().ts()));
        for (Cursor cursor : cursors) {
            cursor.next().ifPresent(found -> heads.add(new Head(cursor, found)));
        }
        while (!heads.isEmpty() && !sink.isCancelled()) {
            Head head = heads.remove();
            sink.record(head.found().json());
            head.cursor().next().ifPresent(found -> heads.add(new Head(head.cursor(), found)));
        }
        // Records that were read but not sent before a cancellation are discarded.
    }

    /** Sends the last lines. This is the most common query, so it reads the newest segments first. */
    private static void tail(List<Cursor> cursors, int lines, Sink sink) throws IOException, InterruptedException {
        List<Found> newest = new ArrayList<>();
        for (Cursor cursor : cursors) {
            newest.addAll(cursor.newest(lines));
        }
        newest.sort(Comparator.comparingLong(Found::ts));
        for (Found found : newest.subList(Math.max(0, newest.size() - lines), newest.size())) {
            sink.record(found.json());
        }
    }

    /** Sends keep-alives and checks for cancellation during a long scan. */
    private static final class KeepAlive {
        private final Sink sink;
        private long sentAt = System.nanoTime();
        private int looked;

        KeepAlive(Sink sink) {
            this.sink = sink;
        }

        /** Counts one scanned record. Returns false if the query was cancelled. */
        boolean beat() throws InterruptedException {
            if (++looked % 1000 != 0) {
                return true;
            }
            long now = System.nanoTime();
            if (now - sentAt > KEEP_ALIVE_NANOS) {
                sentAt = now;
                sink.reading();
            }
            return !sink.isCancelled();
        }
    }

    private record Head(Cursor cursor, Found found) {}

    private record Found(long ts, ObjectNode json) {}

    private record Filter(
            @Nullable String stream,
            long sinceMs,
            long untilMs,
            @Nullable String contains) {
        static Filter of(LogQuery query) {
            String since = query.since();
            String until = query.until();
            return new Filter(
                    query.stream(),
                    since == null ? Long.MIN_VALUE : Instant.parse(since).toEpochMilli(),
                    until == null ? Long.MAX_VALUE : Instant.parse(until).toEpochMilli(),
                    query.contains());
        }

        boolean accepts(LogEntry entry) {
            if (entry.ts() < sinceMs || entry.ts() >= untilMs) {
                return false;
            }
            if (!(entry instanceof LogEntry.Line line)) {
                return true;
            }
            return (stream == null || stream.equals(line.stream()))
                    && (contains == null || line.line().contains(contains));
        }
    }

    /** A position in one instance's segments. It stays valid at the end, where more records may be appended. */
    private final class Cursor implements Closeable {
        private final String instance;
        private final Filter filter;
        private final KeepAlive keepAlive;
        private String boot = "";
        private long seq;
        private @Nullable Segment segment;
        private Segment.@Nullable Scanner scanner;
        private @Nullable LogOrigin origin;
        /** The record to return after the gap that precedes it. */
        private @Nullable Found ahead;
        /** When the cursor last reached the end, by {@link System#nanoTime}. Meaningful only when following. */
        private long upToDateAt;

        private boolean live;
        private int calls;
        private long readBytes;

        /** @param after {@code boot_id:seq} of the last record already read */
        Cursor(String instance, Optional<String> after, Filter filter, KeepAlive keepAlive) {
            this.instance = instance;
            this.filter = filter;
            this.keepAlive = keepAlive;
            after.ifPresent(position -> {
                int colon = position.lastIndexOf(':');
                boot = position.substring(0, colon);
                seq = Long.parseLong(position.substring(colon + 1));
            });
        }

        /**
         * Returns up to this many of the newest records, in order. {@link #next} continues after the last stored
         * record.
         */
        List<Found> newest(int lines) throws IOException, InterruptedException {
            List<Segment> segments = Segment.list(store.directory(instance));
            ArrayDeque<Found> kept = new ArrayDeque<>();
            for (int i = segments.size() - 1; i >= 0 && kept.size() < lines; i--) {
                List<Found> found = matches(segments.get(i), i == segments.size() - 1);
                for (int j = found.size() - 1; j >= 0 && kept.size() < lines; j--) {
                    kept.addFirst(found.get(j));
                }
            }
            return List.copyOf(kept);
        }

        /** @param last whether this is the newest segment, after which reading continues */
        private List<Found> matches(Segment in, boolean last) throws IOException, InterruptedException {
            List<Found> found = new ArrayList<>();
            try (Segment.Scanner reading = in.scan()) {
                LogOrigin recordOrigin = null;
                for (Optional<byte[]> record = reading.next();
                        record.isPresent() && keepAlive.beat();
                        record = reading.next()) {
                    if (recordOrigin == null) {
                        recordOrigin = Json.read(record.get(), LogOrigin.class);
                        continue;
                    }
                    LogEntry entry = LogEntry.fromBytes(record.get());
                    if (last) {
                        boot = in.boot();
                        seq = entry.seq();
                    }
                    if (filter.accepts(entry)) {
                        found.add(new Found(entry.ts(), entry.toRecord(recordOrigin, in.boot())));
                    }
                }
            } catch (NoSuchFileException e) {
                // Retention deleted the segment after it was listed.
                return found;
            }
            return found;
        }

        /** Switches from history to following. */
        void live() {
            live = true;
            upToDateAt = System.nanoTime();
        }

        Optional<Found> next() throws IOException, InterruptedException {
            if (ahead != null) {
                Found first = ahead;
                ahead = null;
                return Optional.of(first);
            }
            if (live && ++calls % LAG_CHECK_INTERVAL == 0 && System.nanoTime() - upToDateAt > burst.toNanos()) {
                long behind = behind();
                if (behind > maxBehind) {
                    return skip(behind - maxBehind / 2);
                }
            }
            Optional<Found> found = advance();
            if (found.isEmpty()) {
                upToDateAt = System.nanoTime();
            }
            return found;
        }

        /** Returns the number of unread bytes. A compressed segment counts as a full segment. */
        private long behind() throws IOException {
            long bytes = 0;
            Segment current = segment;
            Segment.Scanner reading = scanner;
            for (Segment each : Segment.list(store.directory(instance))) {
                int order = current == null ? 1 : each.compareTo(current);
                long size = each.isPacked() ? LogStore.SEGMENT_BYTES : each.bytes();
                if (order > 0) {
                    bytes += size;
                } else if (order == 0 && reading != null) {
                    bytes += Math.max(0, size - reading.offset());
                }
            }
            return bytes;
        }

        /**
         * Skips records and returns a gap for them. Stops at the end of the boot, so that the gap is one range. Returns
         * no gap if the filter excluded all of them.
         */
        private Optional<Found> skip(long bytes) throws IOException, InterruptedException {
            String skipped = boot;
            long first = seq + 1;
            long last = seq;
            long until = readBytes + bytes;
            Optional<Found> lost = Optional.empty();
            LogOrigin recordOrigin = origin;
            while (readBytes < until) {
                Optional<Found> next = advance();
                if (next.isPresent() && !boot.equals(skipped)) {
                    ahead = next.get();
                    break;
                }
                // Skip the line after a retention gap together with the gap.
                ahead = null;
                last = seq;
                recordOrigin = origin == null ? recordOrigin : origin;
                if (next.isEmpty()) {
                    break;
                }
                lost = next;
            }
            if (lost.isEmpty() || recordOrigin == null) {
                return next();
            }
            store.losses().add(LogLosses.Stage.READER, last - first + 1);
            long ts = lost.get().ts();
            return Optional.of(
                    new Found(ts, new LogEntry.Gap(ts, first, last, "slow_reader").toRecord(recordOrigin, skipped)));
        }

        private Optional<Found> advance() throws IOException, InterruptedException {
            while (true) {
                Segment.Scanner reading = scanner;
                Optional<byte[]> record = reading == null ? Optional.empty() : reading.next();
                if (record.isEmpty()) {
                    Optional<Segment> following = following();
                    if (following.isEmpty()) {
                        return Optional.empty();
                    }
                    // The writer may have appended to this segment before it started the next.
                    record = reading == null ? Optional.empty() : reading.next();
                    if (record.isEmpty()) {
                        open(following.get());
                        continue;
                    }
                }
                if (!keepAlive.beat()) {
                    return Optional.empty();
                }
                readBytes += record.get().length + Segment.HEADER;
                LogOrigin recordOrigin = origin;
                if (recordOrigin == null) {
                    origin = Json.read(record.get(), LogOrigin.class);
                    continue;
                }
                Segment in = segment;
                LogEntry entry = LogEntry.fromBytes(record.get());
                if (in == null || (in.boot().equals(boot) && entry.seq() <= seq)) {
                    continue;
                }
                Optional<Found> gone = in.boot().equals(boot) && seq > 0 && entry.firstSeq() > seq + 1
                        // Writers leave no holes, so retention deleted these records.
                        ? Optional.of(found(
                                new LogEntry.Gap(entry.ts(), seq + 1, entry.firstSeq() - 1, "quota"), recordOrigin))
                        : Optional.empty();
                boot = in.boot();
                seq = entry.seq();
                Optional<Found> here =
                        filter.accepts(entry) ? Optional.of(found(entry, recordOrigin)) : Optional.empty();
                if (gone.isPresent()) {
                    ahead = here.orElse(null);
                    return gone;
                }
                if (here.isPresent()) {
                    return here;
                }
            }
        }

        private Found found(LogEntry entry, LogOrigin recordOrigin) {
            return new Found(entry.ts(), entry.toRecord(recordOrigin, boot));
        }

        /** Returns the first later segment that may contain unread records. */
        private Optional<Segment> following() throws IOException {
            List<Segment> segments = Segment.list(store.directory(instance));
            Segment current = segment;
            for (int i = 0; i < segments.size(); i++) {
                Segment candidate = segments.get(i);
                boolean passed = current != null && candidate.compareTo(current) <= 0;
                boolean before = candidate.boot().compareTo(boot) < 0;
                boolean covered = candidate.boot().equals(boot)
                        && i + 1 < segments.size()
                        && segments.get(i + 1).boot().equals(boot)
                        && segments.get(i + 1).firstSeq() <= seq;
                if (!passed && !before && !covered) {
                    return Optional.of(candidate);
                }
            }
            return Optional.empty();
        }

        private void open(Segment next) throws IOException {
            close();
            segment = next;
            origin = null;
            try {
                scanner = next.scan();
            } catch (NoSuchFileException e) {
                // Retention deleted the segment after it was listed; continue with the next.
                scanner = null;
            }
        }

        @Override
        public void close() throws IOException {
            Segment.Scanner reading = scanner;
            scanner = null;
            if (reading != null) {
                reading.close();
            }
        }
    }
}
