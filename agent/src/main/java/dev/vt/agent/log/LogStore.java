package dev.vt.agent.log;

import dev.vt.images.DurableFiles;
import dev.vt.runtime.channel.LogRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the logs of all instances on this node. Thread-safe; writes are serialized per instance. If the log disk
 * fails, lines are dropped and counted, and the workload is not affected.
 */
public final class LogStore {
    static final long SEGMENT_BYTES = 4L << 20;
    static final Duration MAX_AGE = Duration.ofDays(7);
    /** Longer than any retention period. An instance that has been silent this long will not write again. */
    private static final Duration RETIRE_AFTER = Duration.ofDays(31);

    private static final Logger log = LoggerFactory.getLogger(LogStore.class);

    private final Path root;
    private final InstantSource clock;
    private final Redaction redaction;
    private final LogLimits limits;
    private final Map<String, LogWriter> writers = new ConcurrentHashMap<>();
    private final LogLosses losses = new LogLosses();
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicLong sinceQuota = new AtomicLong();
    private volatile boolean failing;
    private volatile long share;
    private volatile long shareMs;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition grown = lock.newCondition();
    private long version;

    /** Removes secret values from a line before it is stored. */
    @FunctionalInterface
    public interface Redaction {
        byte[] apply(LogOrigin origin, byte[] line);
    }

    public LogStore(Path root, InstantSource clock, Redaction redaction, LogLimits limits) {
        this.limits = limits;
        this.share = limits.share(1);
        this.root = root;
        this.clock = clock;
        this.redaction = redaction;
    }

    /**
     * Stores lines from a guest. Duplicates are skipped, and missing sequence numbers become gap records.
     *
     * @return whether the lines were within the rate limit
     */
    public boolean append(LogOrigin origin, String bootId, List<LogRecord> records) {
        return append(origin, bootId, records, false);
    }

    /**
     * @param lossless also store lines above the rate limit, and mark those without a line feed; the caller throttles
     *     the guest
     */
    public boolean append(LogOrigin origin, String bootId, List<LogRecord> records, boolean lossless) {
        LogWriter writer = writer(origin.instanceId());
        try {
            long now = clock.millis();
            long written = writer.append(
                    origin, bootId, records, now, share(now), lossless, line -> redaction.apply(origin, line));
            failing = false;
            if (sinceQuota.addAndGet(written) > limits.nodeBytes() / 50) {
                sinceQuota.set(0);
                enforceQuota();
            }
        } catch (IOException e) {
            failing = true;
            long total = dropped.addAndGet(records.size());
            log.error("log lines dropped instance={} dropped_total={}", origin.instanceId(), total, e);
        }
        signal();
        return !writer.isTooFast();
    }

    /** Returns the current rate limit per instance. It is cached for a second, because every batch needs it. */
    private long share(long now) {
        if (Math.abs(now - shareMs) >= 1000) {
            shareMs = now;
            share = limits.share(writers.values().stream()
                    .filter(writer -> writer.usedMs() > now - 1000)
                    .count());
        }
        return share;
    }

    /** Appends a system line after the last line of a boot. */
    public void system(LogOrigin origin, String bootId, String text) {
        try {
            writer(origin.instanceId()).system(origin, bootId, text, clock.millis());
        } catch (IOException e) {
            log.error("system log line dropped instance={}", origin.instanceId(), e);
        }
        signal();
    }

    /** Returns the highest stored sequence number of a boot, or 0 if there is none. */
    public long storedUpTo(String instanceId, String bootId) {
        try {
            return writer(instanceId).storedUpTo(bootId);
        } catch (IOException e) {
            log.error("log segments not readable instance={}", instanceId, e);
            return 0;
        }
    }

    /** Returns the counters of lost lines. */
    public LogLosses losses() {
        return losses;
    }

    /** Returns the number of lines lost to log disk failures. */
    public long dropped() {
        return dropped.get();
    }

    /** Returns whether the last write failed because the log disk is full or broken. */
    public boolean isFailing() {
        return failing;
    }

    /** Enforces the node quota. Runs after each 2 % of the quota is written, which bounds the overshoot. */
    private void enforceQuota() throws IOException {
        for (Segment segment : NodeQuota.excess(root, limits.nodeBytes())) {
            String instance = Objects.requireNonNull(segment.file().getParent())
                    .getFileName()
                    .toString();
            log.info("log segment removed to meet the node quota instance={}", instance);
            writer(instance).remove(segment);
        }
    }

    /**
     * Deletes segments older than the retention period (seven days by default), including those of deleted instances.
     * Called hourly.
     *
     * @param days the retention periods of environments that override the default
     */
    public void sweep(Map<String, Integer> days) {
        Instant now = clock.instant();
        try (Stream<Path> instances = Files.isDirectory(root) ? Files.list(root) : Stream.empty()) {
            for (Path directory : instances.toList()) {
                List<Segment> segments = Segment.list(directory);
                Instant oldest =
                        now.minus(days.isEmpty() || segments.isEmpty() ? MAX_AGE : age(segments.getLast(), days));
                for (Segment segment : segments) {
                    if (segment.written().isBefore(oldest)) {
                        writer(directory.getFileName().toString()).remove(segment);
                    }
                }
                try (Stream<Path> left = Files.list(directory)) {
                    // Temporary files of an interrupted compression are harmless until this point.
                    if (left.allMatch(file -> file.toString().endsWith(Segment.PART))) {
                        DurableFiles.deleteTree(directory);
                    }
                }
            }
            enforceQuota();
            for (LogWriter writer : writers.values()) {
                writer.closeIfIdle(now.minus(RETIRE_AFTER).toEpochMilli(), clock.millis());
            }
            writers.values().removeIf(LogWriter::isRetired);
        } catch (IOException e) {
            log.error("log sweep failed", e);
        }
    }

    private static Duration age(Segment segment, Map<String, Integer> days) throws IOException {
        Integer wanted = days.get(segment.origin().map(LogOrigin::envId).orElse(""));
        return wanted == null ? MAX_AGE : Duration.ofDays(wanted);
    }

    /** Returns the ids of all instances that have logs here, running or not. */
    public Set<String> instances() throws IOException {
        try (Stream<Path> all = Files.isDirectory(root) ? Files.list(root) : Stream.empty()) {
            return all.map(directory -> directory.getFileName().toString()).collect(Collectors.toUnmodifiableSet());
        }
    }

    Path directory(String instanceId) {
        return root.resolve(instanceId);
    }

    /** Returns a counter that increases with every append. */
    long version() {
        lock.lock();
        try {
            return version;
        } finally {
            lock.unlock();
        }
    }

    /** Waits for an append after version {@code seen}, or until the timeout. */
    void awaitGrowth(long seen, Duration timeout) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = timeout.toNanos();
            while (version == seen && left > 0) {
                left = grown.awaitNanos(Math.min(left, TimeUnit.SECONDS.toNanos(10)));
            }
        } finally {
            lock.unlock();
        }
    }

    private void signal() {
        lock.lock();
        try {
            version++;
            grown.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private LogWriter writer(String instanceId) {
        return writers.compute(
                instanceId,
                (id, known) ->
                        known == null || known.isRetired() ? new LogWriter(directory(id), limits, losses) : known);
    }
}
