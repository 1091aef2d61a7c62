package dev.vt.control.compute.usage;

import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The series of all instances and nodes, about 3 KiB each. Thread-safe. */
final class UsageHistory {
    /** The usage at one moment. A value that is unknown is null. */
    record Sample(
            @Nullable Double cpuMillis,
            @Nullable Double memoryBytes,
            @Nullable Double requestsPerSecond) {}

    /** A series that has had no sample for this long may be removed to make space for a new one. */
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final int maxSeries;
    /** In the order of their last samples. */
    private final SequencedMap<SeriesKey, Series> series = new LinkedHashMap<>();

    UsageHistory(int maxSeries) {
        this.maxSeries = maxSeries;
    }

    /** Adds a sample. Drops it if it needs a new series, the history is full, and no series is idle. */
    synchronized void add(SeriesKey key, Instant now, Sample sample) {
        Series target = series.get(key);
        if (target == null) {
            if (series.size() >= maxSeries && !removeOldest(now.minus(IDLE))) {
                return;
            }
            target = new Series();
        }
        target.add(now, sample);
        series.putLast(key, target);
    }

    /** Removes the series whose samples are all older than the longest window. */
    synchronized void expire(Instant now) {
        while (removeOldest(now.minus(UsageWindow.SIX_HOURS.length))) {
            // Each call removes one series.
        }
    }

    /** Returns one point for each step of the window, oldest first. The last step is still in progress. */
    synchronized List<UsagePoint> points(SeriesKey key, UsageWindow window, Instant now) {
        Series found = series.get(key);
        Rings rings = found == null ? new Rings(window) : found.rings(window);
        long last = window.stepAt(now);
        return LongStream.rangeClosed(last - window.steps + 1, last)
                .mapToObj(rings::point)
                .toList();
    }

    /** Must not run concurrently with {@link #add}: it writes without the lock, so that a slow disk delays no reader. */
    void writeTo(DataOutput out) throws IOException {
        SequencedMap<SeriesKey, Series> all;
        synchronized (this) {
            all = new LinkedHashMap<>(series);
        }
        out.writeInt(all.size());
        for (var entry : all.entrySet()) {
            out.writeUTF(entry.getKey().nodeId());
            out.writeUTF(Objects.requireNonNullElse(entry.getKey().instanceId(), ""));
            out.writeLong(entry.getValue().sampledAt.toEpochMilli());
            for (AverageRing ring : entry.getValue().allRings()) {
                ring.writeTo(out);
            }
        }
    }

    /** Adds all saved series, or none if the input is damaged. */
    synchronized void readFrom(DataInputStream in, Instant now) throws IOException {
        SequencedMap<SeriesKey, Series> saved = new LinkedHashMap<>();
        for (int left = Math.min(in.readInt(), maxSeries); left > 0; left--) {
            String nodeId = in.readUTF();
            String instanceId = in.readUTF();
            Series next = new Series();
            next.sampledAt = Instant.ofEpochMilli(in.readLong());
            for (AverageRing ring : next.allRings()) {
                ring.readFrom(in);
            }
            // After the clock was set back, such a series would ignore new samples.
            if (!next.sampledAt.isAfter(now)) {
                saved.put(new SeriesKey(nodeId, instanceId.isEmpty() ? null : instanceId), next);
            }
        }
        // A compressed stream verifies its checksum only at its end.
        if (in.read() >= 0) {
            throw new IOException("unexpected data after the last series");
        }
        series.putAll(saved);
    }

    private boolean removeOldest(Instant ifSampledBefore) {
        if (series.isEmpty() || !series.firstEntry().getValue().sampledAt.isBefore(ifSampledBefore)) {
            return false;
        }
        series.pollFirstEntry();
        return true;
    }

    private static final class Series {
        private final List<Rings> byWindow =
                Arrays.stream(UsageWindow.values()).map(Rings::new).toList();
        private Instant sampledAt = Instant.MIN;

        List<AverageRing> allRings() {
            return byWindow.stream()
                    .flatMap(rings -> Stream.of(rings.cpu(), rings.memory(), rings.requests()))
                    .toList();
        }

        Rings rings(UsageWindow window) {
            return byWindow.stream()
                    .filter(rings -> rings.window() == window)
                    .findFirst()
                    .orElseThrow();
        }

        void add(Instant now, Sample sample) {
            sampledAt = now;
            byWindow.forEach(rings -> rings.add(now, sample));
        }
    }

    /** The three quantities of one series at the resolution of one window. */
    private record Rings(UsageWindow window, AverageRing cpu, AverageRing memory, AverageRing requests) {
        Rings(UsageWindow window) {
            this(window, new AverageRing(window.steps), new AverageRing(window.steps), new AverageRing(window.steps));
        }

        void add(Instant now, Sample sample) {
            long step = window.stepAt(now);
            cpu.add(step, sample.cpuMillis());
            memory.add(step, sample.memoryBytes());
            requests.add(step, sample.requestsPerSecond());
        }

        UsagePoint point(long step) {
            Double rate = requests.get(step);
            return new UsagePoint(
                    window.startOf(step),
                    rounded(cpu.get(step)),
                    rounded(memory.get(step)),
                    rate == null ? null : Math.round(rate * 1000) / 1000.0);
        }

        private static @Nullable Long rounded(@Nullable Double value) {
            return value == null ? null : Math.round(value);
        }
    }
}
