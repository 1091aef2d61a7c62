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
 * Answers one query from the segments on disk; runs on the caller's thread. A slow receiver slows this reader only, and costs no memory: the disk is the
 * buffer. Through history it gets everything at its own pace; one that follows and stays behind by more than a mebibyte is told of a gap and goes on with
 * what is new (LG12).
 */
public final class LogReader {
    private static final Duration POLL = Duration.ofSeconds(1);
    /** A reader that finds nothing for so long says that it is still there. */
    private static final long SAY_SO_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long MAX_BEHIND = 1 << 20;
    /** Shorter, and it is a burst of the writer. */
    private static final Duration BURST = Duration.ofSeconds(5);

    private static final int LOOK_EVERY = 32;

    private final LogStore store;
    private final long mostBehind;
    private final Duration burst;

    /** For people who follow: what is new matters more than what was. */
    public LogReader(LogStore store) {
        this(store, MAX_BEHIND, BURST);
    }

    LogReader(LogStore store, long mostBehind, Duration burst) {
        this.store = store;
        this.mostBehind = mostBehind;
        this.burst = burst;
    }

    /** For who wants every line, however late. */
    public static LogReader patient(LogStore store) {
        return new LogReader(store, Long.MAX_VALUE, BURST);
    }

    /** Receives what was found. */
    public interface Sink {
        /** @param record a record of exec-and-logs.md §6 or a gap */
        void record(ObjectNode record) throws InterruptedException;

        /** History is done; what follows is new. */
        void head() throws InterruptedException;

        /** It goes on, and has found nothing for a while. */
        void reading() throws InterruptedException;

        /** Asked between records and while waiting. */
        boolean isCancelled();
    }

    /** Per instance in the order of boot and number, across instances by time (LG8). Returns when history is done, or cancelled. */
    public void read(LogQuery query, Sink sink) throws IOException, InterruptedException {
        Filter filter = Filter.of(query);
        Pulse pulse = new Pulse(sink);
        List<Cursor> cursors = new ArrayList<>();
        try {
            for (String instance : query.instances()) {
                cursors.add(
                        new Cursor(instance, Optional.ofNullable(query.after().get(instance)), filter, pulse));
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
        // What was read but not sent, because of a cancel, is of no use to anybody.
    }

    /** The newest of each, found from the end: what is asked most often reads least. */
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

    /** Told of each record that is looked at: a search through much can take long (LG13). */
    private static final class Pulse {
        private final Sink sink;
        private long saidAt = System.nanoTime();
        private int looked;

        Pulse(Sink sink) {
            this.sink = sink;
        }

        /** False if nobody waits for more. */
        boolean beat() throws InterruptedException {
            if (++looked % 1000 != 0) {
                return true;
            }
            long now = System.nanoTime();
            if (now - saidAt > SAY_SO_NANOS) {
                saidAt = now;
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

    /** A place in one instance's segments; stays valid at the end, where more may come. */
    private final class Cursor implements Closeable {
        private final String instance;
        private final Filter filter;
        private final Pulse pulse;
        private String boot = "";
        private long seq;
        private @Nullable Segment segment;
        private Segment.@Nullable Scanner scanner;
        private @Nullable LogOrigin origin;
        /** Found together with a gap, and next. */
        private @Nullable Found ahead;
        /** When there was last nothing left to read, by {@link System#nanoTime}; means nothing in history. */
        private long upToDateAt;

        private boolean live;
        private int calls;
        private long readBytes;

        /** @param after {@code boot_id:seq} of the last record already read */
        Cursor(String instance, Optional<String> after, Filter filter, Pulse pulse) {
            this.instance = instance;
            this.filter = filter;
            this.pulse = pulse;
            after.ifPresent(position -> {
                int colon = position.lastIndexOf(':');
                boot = position.substring(0, colon);
                seq = Long.parseLong(position.substring(colon + 1));
            });
        }

        /** Up to so many, in order; {@link #next} goes on after the last that there is. */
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

        /** @param last whether reading goes on after this one */
        private List<Found> matches(Segment in, boolean last) throws IOException, InterruptedException {
            List<Found> found = new ArrayList<>();
            try (Segment.Scanner reading = in.scan()) {
                LogOrigin whose = null;
                for (Optional<byte[]> record = reading.next();
                        record.isPresent() && pulse.beat();
                        record = reading.next()) {
                    if (whose == null) {
                        whose = Json.read(record.get(), LogOrigin.class);
                        continue;
                    }
                    LogEntry entry = LogEntry.fromBytes(record.get());
                    if (last) {
                        boot = in.boot();
                        seq = entry.seq();
                    }
                    if (filter.accepts(entry)) {
                        found.add(new Found(entry.ts(), entry.toRecord(whose, in.boot())));
                    }
                }
            } catch (NoSuchFileException e) {
                // Retention took it between listing and opening.
                return found;
            }
            return found;
        }

        /** History is over. */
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
            if (live && ++calls % LOOK_EVERY == 0 && System.nanoTime() - upToDateAt > burst.toNanos()) {
                long behind = behind();
                if (behind > mostBehind) {
                    return skip(behind - mostBehind / 2);
                }
            }
            Optional<Found> found = advance();
            if (found.isEmpty()) {
                upToDateAt = System.nanoTime();
            }
            return found;
        }

        /** Bytes that are stored and not read; of what is packed, as many as it had at most. */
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

        /** Reads on without telling, within one boot, so that the gap has a beginning and an end. Nothing if all of it was filtered out. */
        private Optional<Found> skip(long bytes) throws IOException, InterruptedException {
            String skipped = boot;
            long first = seq + 1;
            long last = seq;
            long until = readBytes + bytes;
            Optional<Found> lost = Optional.empty();
            LogOrigin whose = origin;
            while (readBytes < until) {
                Optional<Found> next = advance();
                if (next.isPresent() && !boot.equals(skipped)) {
                    ahead = next.get();
                    break;
                }
                // The line after a gap of retention is skipped like the gap.
                ahead = null;
                last = seq;
                whose = origin == null ? whose : origin;
                if (next.isEmpty()) {
                    break;
                }
                lost = next;
            }
            if (lost.isEmpty() || whose == null) {
                return next();
            }
            store.losses().add(LogLosses.Where.READER, last - first + 1);
            long ts = lost.get().ts();
            return Optional.of(
                    new Found(ts, new LogEntry.Gap(ts, first, last, "slow_reader").toRecord(whose, skipped)));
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
                    // The writer may have added to this segment before it began the next.
                    record = reading == null ? Optional.empty() : reading.next();
                    if (record.isEmpty()) {
                        open(following.get());
                        continue;
                    }
                }
                if (!pulse.beat()) {
                    return Optional.empty();
                }
                readBytes += record.get().length + Segment.HEADER;
                LogOrigin whose = origin;
                if (whose == null) {
                    origin = Json.read(record.get(), LogOrigin.class);
                    continue;
                }
                Segment in = segment;
                LogEntry entry = LogEntry.fromBytes(record.get());
                if (in == null || (in.boot().equals(boot) && entry.seq() <= seq)) {
                    continue;
                }
                Optional<Found> gone = in.boot().equals(boot) && seq > 0 && entry.firstSeq() > seq + 1
                        // Writers leave no holes, so retention took what was here (LG9).
                        ? Optional.of(
                                found(new LogEntry.Gap(entry.ts(), seq + 1, entry.firstSeq() - 1, "quota"), whose))
                        : Optional.empty();
                boot = in.boot();
                seq = entry.seq();
                Optional<Found> here = filter.accepts(entry) ? Optional.of(found(entry, whose)) : Optional.empty();
                if (gone.isPresent()) {
                    ahead = here.orElse(null);
                    return gone;
                }
                if (here.isPresent()) {
                    return here;
                }
            }
        }

        private Found found(LogEntry entry, LogOrigin whose) {
            return new Found(entry.ts(), entry.toRecord(whose, boot));
        }

        /** The first segment after the current one that may hold something new. */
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
                // Retention took it between listing and opening; the search goes on after it.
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
