package dev.vt.agent.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.ManualTimeline;
import dev.vt.api.node.LogQuery;
import dev.vt.runtime.channel.LogRecord;
import dev.vt.runtime.channel.LogRecord.Stream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogStoreTest {
    private static final LogOrigin ORIGIN =
            new LogOrigin("org_1", "app_1", "env_1", "web", "inst_1", "rel_1", "node_1");

    private static final long ENOUGH = Long.MAX_VALUE / 4000;

    @TempDir
    Path directory;

    private final ManualTimeline clock = new ManualTimeline();

    @Test
    void givesBackWhatWasStoredWithWhoseItIs() throws Exception {
        LogStore store = store();
        store.append(ORIGIN, "boot_1", List.of(line(1, "hello"), line(2, "world")));
        ObjectNode first = read(store, query()).getFirst();
        assertThat(first.path("line").asText()).isEqualTo("hello");
        assertThat(first.path("seq").asLong()).isEqualTo(1);
        assertThat(first.path("boot_id").asText()).isEqualTo("boot_1");
        assertThat(first.path("org_id").asText()).isEqualTo("org_1");
        assertThat(first.path("stream").asText()).isEqualTo("stdout");
        assertThat(first.path("type").asText()).isEqualTo("log");
        assertThat(first.path("ts").asText()).isEqualTo(clock.instant().toString());
    }

    @Test
    void bytesThatAreNotTextTravelAsBase64() throws Exception {
        LogStore store = store();
        store.append(
                ORIGIN, "boot_1", List.of(new LogRecord(1, Stream.STDERR, new byte[] {(byte) 0xff, 1}, true, false)));
        ObjectNode record = read(store, query()).getFirst();
        assertThat(record.path("encoding").asText()).isEqualTo("base64");
        assertThat(record.path("line").asText()).isEqualTo("/wE=");
        assertThat(record.path("truncated").asBoolean()).isTrue();
    }

    @Test
    void aHoleInTheNumberingIsAGapWhereItHappened() throws Exception {
        LogStore store = store();
        store.append(ORIGIN, "boot_1", List.of(line(1, "a"), line(5, "b")));
        List<ObjectNode> records = read(store, query());
        assertThat(records).hasSize(3);
        assertThat(records.get(1).path("type").asText()).isEqualTo("gap");
        assertThat(records.get(1).path("count").asLong()).isEqualTo(3);
        assertThat(records.get(1).path("from_seq").asLong()).isEqualTo(2);
        assertThat(records.get(1).path("to_seq").asLong()).isEqualTo(4);
    }

    /** A failing disk loses lines and has no other effect. A gap marks them once it recovers. */
    @Test
    void aFailingLogDiskDropsLinesAndReportsTheGap() throws Exception {
        LogStore store = store();
        Files.writeString(directory.resolve("inst_1"), "in the way");
        store.append(ORIGIN, "boot_1", List.of(line(1, "a"), line(2, "b")));
        assertThat(store.isFailing()).isTrue();
        assertThat(store.dropped()).isEqualTo(2);

        Files.delete(directory.resolve("inst_1"));
        store.append(ORIGIN, "boot_1", List.of(line(3, "c")));
        store.system(ORIGIN, "boot_1", "exited (code 0)");
        assertThat(store.isFailing()).isFalse();
        List<ObjectNode> records = read(store, query());
        assertThat(records.getFirst().path("from_seq").asLong()).isEqualTo(1);
        assertThat(records.getFirst().path("to_seq").asLong()).isEqualTo(2);
        assertThat(records.get(1).path("line").asText()).isEqualTo("c");
        assertThat(records.getLast().path("stream").asText()).as("LG3").isEqualTo("system");
    }

    @Test
    void lastLinesThatTheDiskRefusedAreAGap() throws Exception {
        LogStore store = store();
        Files.writeString(directory.resolve("inst_1"), "in the way");
        store.append(ORIGIN, "boot_1", List.of(line(1, "a"), line(2, "b")));
        Files.delete(directory.resolve("inst_1"));
        store.system(ORIGIN, "boot_1", "exited (code 0)");

        assertThat(read(store, query()).getFirst().path("count").asLong()).isEqualTo(2);
    }

    @Test
    void linesRepeatedAfterAResyncAreStoredOnce() throws Exception {
        LogStore store = store();
        store.append(ORIGIN, "boot_1", List.of(line(1, "a"), line(2, "b")));
        store.append(ORIGIN, "boot_1", List.of(line(2, "b"), line(3, "c")));
        assertThat(lines(store, query())).containsExactly("a", "b", "c");
        assertThat(store.storedUpTo("inst_1", "boot_1")).isEqualTo(3);
        assertThat(store.storedUpTo("inst_1", "boot_2")).isZero();
    }

    @Test
    void timeNeverFallsWithinABoot() throws Exception {
        LogStore store = store();
        store.append(ORIGIN, "boot_1", List.of(line(1, "a")));
        clock.advance(Duration.ofSeconds(-30));
        store.append(ORIGIN, "boot_1", List.of(line(2, "b")));
        List<ObjectNode> records = read(store, query());
        assertThat(records.get(1).path("ts").asText())
                .isEqualTo(records.get(0).path("ts").asText());
    }

    /**
     * Truncates the newest segment at every byte. The reader and the next writer must see a prefix of complete records.
     */
    @Test
    void aTornTailIsCutToTheLastWholeRecord() throws Exception {
        LogStore whole = store();
        whole.append(ORIGIN, "boot_1", List.of(line(1, "first"), line(2, "second"), line(3, "third")));
        byte[] bytes = Files.readAllBytes(segment());
        for (int cut = 0; cut <= bytes.length; cut++) {
            Path file = segment();
            Files.write(file, bytes);
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.truncate(cut);
            }
            List<String> before = lines(store(), query());
            assertThat(before).isEqualTo(List.of("first", "second", "third").subList(0, before.size()));
            LogStore next = store();
            assertThat(next.storedUpTo("inst_1", "boot_1")).isEqualTo(before.size());
            next.append(ORIGIN, "boot_1", List.of(line(before.size() + 1, "next")));
            List<String> wanted = new ArrayList<>(before);
            wanted.add("next");
            assertThat(lines(store(), query())).isEqualTo(wanted);
            try (var files = Files.list(directory.resolve("inst_1"))) {
                for (Path left : files.toList()) {
                    Files.delete(left);
                }
            }
            Files.write(file, bytes);
        }
    }

    /** Damage anywhere never yields a line that was not written. */
    @Test
    void aFlippedByteHidesRecordsAndInventsNone() throws Exception {
        LogStore whole = store();
        List<LogRecord> records = new ArrayList<>();
        List<String> written = new ArrayList<>();
        for (int seq = 1; seq <= 20; seq++) {
            records.add(line(seq, "line number " + seq));
            written.add("line number " + seq);
        }
        whole.append(ORIGIN, "boot_1", records);
        Path file = segment();
        byte[] bytes = Files.readAllBytes(file);
        Random random = new Random(42);
        for (int i = 0; i < 200; i++) {
            byte[] damaged = bytes.clone();
            damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
            Files.write(file, damaged);
            assertThat(written).containsAll(lines(store(), query()));
        }
    }

    @Test
    void segmentsRollAndReadAsOne() throws Exception {
        LogStore store = store();
        String text = "x".repeat(16_000);
        List<String> wanted = new ArrayList<>();
        for (int seq = 1; seq <= 600; seq++) {
            store.append(ORIGIN, "boot_1", List.of(line(seq, seq + text)));
            wanted.add(seq + text);
        }
        assertThat(Segment.list(directory.resolve("inst_1")))
                .hasSizeGreaterThan(2)
                .allSatisfy(segment ->
                        assertThat(Files.size(segment.file())).isLessThan(LogStore.SEGMENT_BYTES + (1 << 16)));
        assertThat(lines(store, query())).isEqualTo(wanted);
        assertThat(lines(store, after("boot_1:595"))).isEqualTo(wanted.subList(595, 600));
        assertThat(lines(store, tail(3))).isEqualTo(wanted.subList(597, 600));
    }

    @Test
    void anInstanceKeepsAtMostItsShareAndLosesTheOldestFirst() throws Exception {
        LogStore store = store(new LogLimits(ENOUGH, 9 << 20, ENOUGH, ENOUGH, ENOUGH));
        List<LogRecord> batch = new ArrayList<>();
        for (int seq = 1; seq <= 1000; seq++) {
            batch.add(line(seq, noise(12_000)));
            if (batch.size() == 50) {
                store.append(ORIGIN, "boot_1", batch);
                batch.clear();
            }
        }
        long total = 0;
        for (Segment segment : Segment.list(directory.resolve("inst_1"))) {
            total += Files.size(segment.file());
        }
        assertThat(total).isLessThanOrEqualTo((9 << 20) + (1 << 20));
        List<ObjectNode> left = read(store, query());
        assertThat(left.getLast().path("seq").asLong()).isEqualTo(1000);
        assertThat(left.getFirst().path("seq").asLong()).isGreaterThan(100);
    }

    /** Records are ordered by boot and sequence number within an instance, and by time across instances. */
    @Test
    void mergesInstancesByTime() throws Exception {
        LogStore store = store();
        LogOrigin other = new LogOrigin("org_1", "app_1", "env_1", "web", "inst_2", "rel_1", "node_1");
        for (int seq = 1; seq <= 3; seq++) {
            store.append(ORIGIN, "boot_1", List.of(line(seq, "a" + seq)));
            clock.advance(Duration.ofMillis(10));
            store.append(other, "boot_9", List.of(line(seq, "b" + seq)));
            clock.advance(Duration.ofMillis(10));
        }
        LogQuery both =
                new LogQuery(List.of("inst_2", "inst_1", "inst_none"), null, null, null, null, null, Map.of(), false);
        assertThat(lines(store, both)).containsExactly("a1", "b1", "a2", "b2", "a3", "b3");
    }

    @Test
    void filtersByStreamTimeAndText() throws Exception {
        LogStore store = store();
        store.append(
                ORIGIN,
                "boot_1",
                List.of(line(1, "apple"), new LogRecord(2, Stream.STDERR, "pear".getBytes(UTF_8), false, false)));
        clock.advance(Duration.ofSeconds(10));
        store.append(ORIGIN, "boot_1", List.of(line(3, "apple pie")));
        store.system(ORIGIN, "boot_1", "exited (code 1)");
        assertThat(lines(store, new LogQuery(List.of("inst_1"), "stderr", null, null, null, null, Map.of(), false)))
                .containsExactly("pear");
        assertThat(lines(store, new LogQuery(List.of("inst_1"), "system", null, null, null, null, Map.of(), false)))
                .containsExactly("exited (code 1)");
        assertThat(lines(store, new LogQuery(List.of("inst_1"), null, null, null, null, "apple", Map.of(), false)))
                .containsExactly("apple", "apple pie");
        String later = clock.instant().minusSeconds(1).toString();
        assertThat(lines(store, new LogQuery(List.of("inst_1"), null, later, null, null, null, Map.of(), false)))
                .containsExactly("apple pie", "exited (code 1)");
        assertThat(lines(store, new LogQuery(List.of("inst_1"), null, null, later, null, null, Map.of(), false)))
                .containsExactly("apple", "pear");
    }

    @Test
    void followPassesOverBootsUntilItIsCancelled() throws Exception {
        LogStore store = store();
        store.append(ORIGIN, "boot_1", List.of(line(1, "old")));
        CollectingSink sink = new CollectingSink();
        LogQuery follow = new LogQuery(List.of("inst_1"), null, null, null, null, null, Map.of(), true);
        Thread reader = Thread.ofVirtual().start(() -> {
            try {
                new LogReader(store).read(follow, sink);
            } catch (IOException e) {
                throw new IllegalStateException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        Await.until("head", () -> sink.head);
        assertThat(sink.lines()).containsExactly("old");
        store.append(ORIGIN, "boot_1", List.of(line(2, "new")));
        store.append(ORIGIN, "boot_2", List.of(line(1, "after a restart")));
        Await.until("followed", () -> sink.lines().size() == 3);
        assertThat(sink.lines()).containsExactly("old", "new", "after a restart");
        sink.cancelled.set(true);
        store.append(ORIGIN, "boot_2", List.of(line(2, "unseen")));
        reader.join();
        assertThat(sink.lines()).hasSize(3);
    }

    @Test
    void sweepsWhatIsOlderThanAWeek() throws Exception {
        LogStore store = store();
        store.append(ORIGIN, "boot_1", List.of(line(1, "a")));
        Files.setLastModifiedTime(segment(), FileTime.from(clock.instant().minus(Duration.ofDays(6))));
        store.sweep(Map.of());
        assertThat(segment()).exists();
        clock.advance(Duration.ofDays(2));
        store.sweep(Map.of());
        assertThat(directory.resolve("inst_1")).doesNotExist();
    }

    /** An environment may set a shorter or longer retention. */
    @Test
    void anEnvironmentSaysHowLongItsLinesAreKept() throws Exception {
        LogStore store = store();
        store.append(ORIGIN, "boot_1", List.of(line(1, "a")));
        Files.setLastModifiedTime(segment(), FileTime.from(clock.instant()));
        clock.advance(Duration.ofDays(20));
        store.sweep(Map.of("env_1", 21, "env_2", 1));
        assertThat(lines(store, query())).containsExactly("a");
        store.sweep(Map.of("env_1", 19));
        assertThat(lines(store, query())).isEmpty();
    }

    /** Delivered plus dropped lines equal the emitted lines, and the gap is at the position of the loss. */
    @Test
    void linesOverTheRateLimitBecomeGaps() throws Exception {
        LogStore store = store(new LogLimits(ENOUGH, ENOUGH, 100, 1000, ENOUGH));
        long emitted = 0;
        for (int batch = 0; batch < 20; batch++) {
            List<LogRecord> lines = new ArrayList<>();
            for (int i = 0; i < 30; i++) {
                lines.add(line(++emitted, "x".repeat(10 + batch)));
            }
            store.append(ORIGIN, "boot_1", lines);
            clock.advance(Duration.ofSeconds(1));
        }
        long next = 1;
        for (ObjectNode record : read(store, query())) {
            boolean gap = record.path("type").asText().equals("gap");
            assertThat(record.path(gap ? "from_seq" : "seq").asLong()).isEqualTo(next);
            assertThat(record.path("reason").asText()).isEqualTo(gap ? "rate" : "");
            next = record.path(gap ? "to_seq" : "seq").asLong() + 1;
        }
        assertThat(next).isEqualTo(emitted + 1);
    }

    /**
     * The org that uses the most loses its oldest segments to the node quota. A reader of those segments receives a
     * gap.
     */
    @Test
    void theNodesQuotaTakesTheOldestOfTheLargestOrg() throws Exception {
        LogStore store = store(new LogLimits(6 << 20, ENOUGH, ENOUGH, ENOUGH, ENOUGH));
        LogOrigin small = new LogOrigin("org_2", "app_2", "env_2", "web", "inst_2", "rel_2", "node_1");
        store.append(small, "boot_1", List.of(line(1, "kept")));
        for (int seq = 1; seq <= 700; seq++) {
            store.append(ORIGIN, "boot_1", List.of(line(seq, noise(12_000))));
        }
        long total = 0;
        for (Segment segment : Segment.list(directory.resolve("inst_1"))) {
            total += Files.size(segment.file());
        }
        assertThat(total).isLessThan((6 << 20) + (1 << 20));
        List<ObjectNode> left = read(store, after("boot_1:10"));
        assertThat(left.getFirst().path("type").asText()).isEqualTo("gap");
        assertThat(left.getFirst().path("from_seq").asLong()).isEqualTo(11);
        assertThat(left.get(1).path("seq").asLong())
                .isEqualTo(left.getFirst().path("to_seq").asLong() + 1);
        assertThat(left.getLast().path("seq").asLong()).isEqualTo(700);
        LogQuery other = new LogQuery(List.of("inst_2"), null, null, null, null, null, Map.of(), false);
        assertThat(lines(store, other)).containsExactly("kept");
    }

    /** An instance that was silent for a week continues in a new file, not in a deleted one. */
    @Test
    void linesAfterALongSilenceAreStored() throws Exception {
        LogStore store = store();
        store.append(ORIGIN, "boot_1", List.of(line(1, "before")));
        Files.setLastModifiedTime(segment(), FileTime.from(clock.instant()));
        clock.advance(Duration.ofDays(8));
        store.sweep(Map.of());
        store.append(ORIGIN, "boot_1", List.of(line(2, "after")));
        assertThat(lines(store, query())).containsExactly("after");
        clock.advance(Duration.ofHours(2));
        store.sweep(Map.of());
        store.append(ORIGIN, "boot_1", List.of(line(2, "repeated"), line(3, "later")));
        assertThat(lines(store, query())).containsExactly("after", "later");
    }

    /** Sealed segments are compressed transparently, even while they are being read. */
    @Test
    void sealedSegmentsArePackedAndReadAsBefore() throws Exception {
        LogStore store = store();
        String text = "GET /index.html 200 ".repeat(500);
        store.append(ORIGIN, "boot_1", List.of(line(1, 1 + text)));
        Segment first = Segment.list(directory.resolve("inst_1")).getFirst();
        List<String> wanted = new ArrayList<>(List.of(1 + text));
        for (int seq = 2; seq <= 1000; seq++) {
            store.append(ORIGIN, "boot_1", List.of(line(seq, seq + text)));
            wanted.add(seq + text);
        }
        List<Segment> segments = Segment.list(directory.resolve("inst_1"));
        assertThat(segments.subList(0, segments.size() - 1)).hasSize(2).allMatch(Segment::isPacked);
        assertThat(segments.getFirst().bytes()).isLessThan(LogStore.SEGMENT_BYTES / 20);
        assertThat(segments.getLast().isPacked()).isFalse();
        try (Segment.Scanner listedBefore = first.scan()) {
            assertThat(listedBefore.next()).isPresent();
        }
        assertThat(lines(store, query())).isEqualTo(wanted);
        assertThat(lines(store, after("boot_1:3"))).isEqualTo(wanted.subList(3, 1000));

        byte[] whole = Files.readAllBytes(segments.getFirst().file());
        for (int cut : List.of(5, whole.length / 2)) {
            Files.write(segments.getFirst().file(), Arrays.copyOf(whole, cut));
            List<String> left = new ArrayList<>(lines(store, query()));
            // A gap marks the missing lines.
            left.remove("");
            assertThat(new HashSet<>(wanted).containsAll(left)).isTrue();
            assertThat(left).hasSizeBetween(100, 999);
        }
        Files.write(segments.getFirst().file(), whole);

        // A crash between the two steps of compression leaves both files. A new boot seals the last segment.
        try (InputStream packed =
                new GZIPInputStream(Files.newInputStream(segments.getFirst().file()))) {
            Files.copy(packed, first.file());
        }
        store().append(ORIGIN, "boot_2", List.of(line(1, "again")));
        wanted.add("again");
        assertThat(lines(store, query())).isEqualTo(wanted);
        assertThat(first.file()).doesNotExist();
        LogStore late = store();
        late.append(ORIGIN, "boot_1", List.of(line(1000, "repeated"), line(1001, "last words")));
        assertThat(lines(late, query())).hasSize(1002).contains("last words").doesNotContain("repeated");
    }

    /** Empty lines count against the rate limit too. */
    @Test
    void theRateBoundsHowManyLinesComeHoweverShortTheyAre() throws Exception {
        LogStore store = store(new LogLimits(ENOUGH, ENOUGH, 1000, 10_000, ENOUGH));
        List<LogRecord> lines = new ArrayList<>();
        for (int i = 1; i <= 5000; i++) {
            lines.add(line(i, ""));
        }
        store.append(ORIGIN, "boot_1", lines);
        assertThat(read(store, query())).hasSizeBetween(100, 200);
    }

    @Test
    void aTaskThatWritesTooFastIsSlowedAndLosesNothing() throws Exception {
        LogStore store = store(new LogLimits(ENOUGH, ENOUGH, 1000, 1000, 1000));
        List<LogRecord> lines = new ArrayList<>();
        for (int i = 1; i <= 100; i++) {
            lines.add(new LogRecord(i, LogRecord.Stream.STDOUT, new byte[] {'x'}, false, true));
        }
        assertThat(store.append(ORIGIN, "boot_1", lines, true)).isFalse();
        assertThat(read(store, query()))
                .hasSize(100)
                .allMatch(record -> record.path("partial").asBoolean());
    }

    /** Writing instances share the node's rate equally; idle ones do not count. */
    @Test
    void instancesThatWriteShareTheNodesRate() throws Exception {
        LogStore store = store(new LogLimits(ENOUGH, ENOUGH, 1000, 1000, 1200));
        for (int second = 0; second < 20; second++) {
            for (String instance : List.of("inst_1", "inst_2", "inst_3")) {
                LogOrigin origin = new LogOrigin("org_1", "app_1", "env_1", "web", instance, "rel_1", "node_1");
                for (int i = 1; i <= 20; i++) {
                    // 100 bytes, including the per-line overhead.
                    store.append(origin, "boot_1", List.of(line(second * 20L + i, "x".repeat(36))));
                }
            }
            clock.advance(Duration.ofMillis(999));
        }
        // 400 bytes a second each, after the first 1000.
        assertThat(read(store, query()).stream()
                        .filter(record -> record.path("type").asText().equals("log")))
                .hasSizeBetween(60, 100);
    }

    /**
     * A follower stalls while 3 MiB arrive, then receives a gap and continues with new lines. History stays complete.
     */
    @Test
    void aFollowerThatStallsIsToldOfAGapAndCatchesUp() throws Exception {
        LogStore store = store();
        store.append(ORIGIN, "boot_1", List.of(line(1, "old")));
        Semaphore taken = new Semaphore(0);
        CollectingSink sink = new CollectingSink() {
            @Override
            public void record(ObjectNode record) {
                if (head) {
                    taken.acquireUninterruptibly();
                }
                super.record(record);
            }
        };
        LogQuery follow = new LogQuery(List.of("inst_1"), null, null, null, null, null, Map.of(), true);
        Thread reader = Thread.ofVirtual().start(() -> {
            try {
                new LogReader(store, 1 << 20, Duration.ZERO).read(follow, sink);
            } catch (IOException e) {
                throw new IllegalStateException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        Await.until("head", () -> sink.head);
        int last = 3001;
        String text = "x".repeat(1000);
        for (int seq = 2; seq <= last; seq++) {
            store.append(ORIGIN, "boot_1", List.of(line(seq, text)));
        }
        taken.release(last);
        Await.until("the newest line", () -> sink.records.getLast().path("seq").asLong() == last);
        sink.cancelled.set(true);
        reader.join();

        List<ObjectNode> gaps = sink.records.stream()
                .filter(record -> record.path("type").asText().equals("gap"))
                .toList();
        assertThat(gaps)
                .isNotEmpty()
                .allMatch(gap -> gap.path("reason").asText().equals("slow_reader"));
        long missed = gaps.stream().mapToLong(gap -> gap.path("count").asLong()).sum();
        assertThat(sink.records.size() - gaps.size() + missed)
                .as("delivered plus dropped lines equal the emitted lines")
                .isEqualTo(last);
        assertThat(store.losses().observed().path("slow_reader").asLong()).isEqualTo(missed);
        assertThat(missed).as("about all but half a mebibyte").isBetween(2000L, 2900L);
        long next = 1;
        for (ObjectNode record : sink.records) {
            boolean gap = record.has("from_seq");
            assertThat(record.path(gap ? "from_seq" : "seq").asLong()).isEqualTo(next);
            next = record.path(gap ? "to_seq" : "seq").asLong() + 1;
        }
        assertThat(lines(store, query())).hasSize(last);
    }

    /** Returns incompressible text. */
    private static String noise(int bytes) {
        byte[] drawn = new byte[bytes];
        ThreadLocalRandom.current().nextBytes(drawn);
        return Base64.getEncoder().encodeToString(drawn);
    }

    private LogStore store() {
        return store(new LogLimits(ENOUGH, ENOUGH, ENOUGH, ENOUGH, ENOUGH));
    }

    private LogStore store(LogLimits limits) {
        return new LogStore(directory, clock, (origin, line) -> line, limits);
    }

    private Path segment() throws IOException {
        return Segment.list(directory.resolve("inst_1")).getLast().file();
    }

    private static LogRecord line(long seq, String text) {
        return new LogRecord(seq, Stream.STDOUT, text.getBytes(UTF_8), false, false);
    }

    private static LogQuery query() {
        return new LogQuery(List.of("inst_1"), null, null, null, null, null, Map.of(), false);
    }

    private static LogQuery tail(int lines) {
        return new LogQuery(List.of("inst_1"), null, null, null, lines, null, Map.of(), false);
    }

    private static LogQuery after(String position) {
        return new LogQuery(List.of("inst_1"), null, null, null, null, null, Map.of("inst_1", position), false);
    }

    private static List<String> lines(LogStore store, LogQuery query) throws Exception {
        return read(store, query).stream()
                .map(record -> record.path("line").asText())
                .toList();
    }

    private static List<ObjectNode> read(LogStore store, LogQuery query) throws Exception {
        CollectingSink sink = new CollectingSink();
        new LogReader(store).read(query, sink);
        assertThat(sink.head).isTrue();
        return sink.records;
    }

    private static class CollectingSink implements LogReader.Sink {
        final List<ObjectNode> records = new CopyOnWriteArrayList<>();
        final AtomicBoolean cancelled = new AtomicBoolean();
        volatile boolean head;

        @Override
        public void record(ObjectNode record) {
            records.add(record);
        }

        @Override
        public void head() {
            head = true;
        }

        @Override
        public void reading() {}

        @Override
        public boolean isCancelled() {
            return cancelled.get();
        }

        List<String> lines() {
            return records.stream().map(record -> record.path("line").asText()).toList();
        }
    }
}
