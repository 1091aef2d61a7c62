package dev.vt.agent.log;

import dev.vt.kernel.Json;
import dev.vt.runtime.channel.LogRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the log segments of one instance. Calls are serialized on this object's monitor. */
final class LogWriter {
    private static final Logger log = LoggerFactory.getLogger(LogWriter.class);
    private static final long IDLE_MS = 3_600_000;
    /**
     * The storage overhead charged for each line. Without it, tiny lines would pass the rate limit at hundreds of
     * thousands per second.
     */
    private static final int LINE_OVERHEAD_BYTES = 64;

    private final Path directory;
    private final LogRateLimiter rateLimiter;
    private final long instanceBytes;
    private final LogLosses losses;
    private @Nullable FileChannel open;
    private @Nullable Segment current;
    private String boot = "";
    private long size;
    private long lastSeq;

    /** The last sequence number that the guest sent in this boot, stored or not. */
    private long receivedSeq;

    private long lastTs;
    private boolean retired;
    /** When lines last arrived, whether stored or not. Written under the lock; any thread may read. */
    private volatile long usedMs;

    private volatile boolean isTooFast;

    LogWriter(Path directory, LogLimits limits, LogLosses losses) {
        this.losses = losses;
        this.directory = directory;
        this.rateLimiter = new LogRateLimiter(limits);
        this.instanceBytes = limits.instanceBytes();
    }

    /**
     * @param bytesPerSecond the sustained rate limit
     * @return the number of bytes written
     */
    synchronized long append(
            LogOrigin origin,
            String bootId,
            List<LogRecord> records,
            long nowMs,
            long bytesPerSecond,
            boolean lossless,
            UnaryOperator<byte[]> redaction)
            throws IOException {
        ensureBoot(bootId);
        usedMs = nowMs;
        receivedSeq = records.isEmpty() ? receivedSeq : records.getLast().seq();
        long ts = Math.max(nowMs, lastTs);
        long before = lastSeq;
        ByteArrayOutputStream batch = new ByteArrayOutputStream(1024);
        long tooFast = 0;
        long overrun = 0;
        long refused = 0;
        boolean overRate = false;
        for (LogRecord record : records) {
            if (record.seq() <= lastSeq) {
                continue;
            }
            if (record.seq() > lastSeq + 1) {
                tooFast = gap(ts, tooFast, batch);
                Segment.frame(new LogEntry.Gap(ts, lastSeq + 1, record.seq() - 1, "ring").toBytes(), batch);
                overrun += record.seq() - 1 - lastSeq;
                lastSeq = record.seq() - 1;
            }
            boolean allowed = rateLimiter.take(LINE_OVERHEAD_BYTES + record.line().length, ts, bytesPerSecond);
            overRate |= !allowed;
            if (!allowed && !lossless) {
                tooFast = tooFast == 0 ? record.seq() : tooFast;
                lastSeq = record.seq();
                refused++;
                continue;
            }
            tooFast = gap(ts, tooFast, batch);
            Segment.frame(
                    LogEntry.Line.of(record, redaction.apply(record.line()), ts, lossless && record.partial())
                            .toBytes(),
                    batch);
            lastSeq = record.seq();
        }
        gap(ts, tooFast, batch);
        write(origin, batch, ts, before);
        losses.add(LogLosses.Stage.GUEST, overrun);
        losses.add(LogLosses.Stage.AGENT, refused);
        isTooFast = overRate;
        return batch.size();
    }

    /** Writes a {@code rate} gap from {@code from} to the last sequence number, unless {@code from} is 0. Returns 0. */
    private long gap(long ts, long from, ByteArrayOutputStream batch) {
        if (from > 0) {
            Segment.frame(new LogEntry.Gap(ts, from, lastSeq, "rate").toBytes(), batch);
        }
        return 0;
    }

    long usedMs() {
        return usedMs;
    }

    /** Returns whether the last batch exceeded the rate limit. */
    boolean isTooFast() {
        return isTooFast;
    }

    /**
     * Deletes a segment. If it is the open one, the next line starts a new segment and the sequence numbers continue.
     */
    synchronized void remove(Segment segment) throws IOException {
        if (segment.equals(current)) {
            close();
        }
        segment.delete();
    }

    /**
     * Closes the file after an idle hour, and retires the writer once all of its segments are deleted.
     *
     * @param oldestMs the writer is retired only if it has written nothing since this time
     */
    synchronized void closeIfIdle(long oldestMs, long nowMs) throws IOException {
        if (open != null && lastTs < nowMs - IDLE_MS) {
            detach();
        }
        retired |= open == null && lastTs < oldestMs && !Files.exists(directory);
    }

    /** Returns whether this writer must be replaced. Its successor recovers the sequence numbers from disk. */
    synchronized boolean isRetired() {
        return retired;
    }

    synchronized void system(LogOrigin origin, String bootId, String text, long nowMs) throws IOException {
        ensureBoot(bootId);
        long ts = Math.max(nowMs, lastTs);
        ByteArrayOutputStream batch = new ByteArrayOutputStream(256);
        long before = lastSeq;
        if (receivedSeq > lastSeq) {
            // The disk failed for the last lines, and no later line reveals that.
            Segment.frame(new LogEntry.Gap(ts, lastSeq + 1, receivedSeq, "quota").toBytes(), batch);
            lastSeq = receivedSeq;
        }
        lastSeq++;
        Segment.frame(new LogEntry.Line(ts, lastSeq, "system", text, false, false, false).toBytes(), batch);
        write(origin, batch, ts, before);
        // The boot has ended, and the instance may not boot again.
        detach();
    }

    /** Closes the file. The next line recovers the position from disk. */
    private void detach() throws IOException {
        boot = "";
        close();
    }

    synchronized long storedUpTo(String bootId) throws IOException {
        ensureBoot(bootId);
        return lastSeq;
    }

    /**
     * @param before the sequence number of the last stored record; a failure rolls back to it, so that the loss appears
     *     as a gap
     */
    private void write(LogOrigin origin, ByteArrayOutputStream batch, long ts, long before) throws IOException {
        if (batch.size() == 0) {
            return;
        }
        try {
            FileChannel channel = open;
            if (channel == null || size >= LogStore.SEGMENT_BYTES) {
                channel = roll(origin, before + 1);
            }
            ByteBuffer bytes = ByteBuffer.wrap(batch.toByteArray());
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        } catch (IOException e) {
            lastSeq = before;
            FileChannel channel = open;
            if (channel != null) {
                channel.truncate(size);
            }
            throw e;
        }
        size += batch.size();
        lastTs = ts;
    }

    private FileChannel roll(LogOrigin origin, long firstSeq) throws IOException {
        close();
        Files.createDirectories(directory);
        retain();
        Segment segment = Segment.named(directory, boot, firstSeq);
        FileChannel channel = FileChannel.open(segment.file(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        ByteArrayOutputStream header = new ByteArrayOutputStream(512);
        Segment.frame(Json.bytes(origin), header);
        channel.write(ByteBuffer.wrap(header.toByteArray()));
        size = channel.size();
        open = channel;
        current = segment;
        pack(segment);
        return channel;
    }

    /** Compresses all segments except the open one. A segment that cannot be compressed is left as it is. */
    private void pack(Segment last) throws IOException {
        for (Segment sealed : Segment.list(directory)) {
            if (!sealed.isPacked() && !sealed.equals(last)) {
                try {
                    sealed.pack();
                } catch (IOException e) {
                    log.warn("could not compress log segment file={}", sealed.file(), e);
                }
            }
        }
    }

    private void retain() throws IOException {
        List<Segment> segments = Segment.list(directory);
        long total = 0;
        for (Segment segment : segments) {
            total += segment.bytes();
        }
        for (Segment segment : segments) {
            if (total + LogStore.SEGMENT_BYTES <= instanceBytes) {
                break;
            }
            total -= segment.bytes();
            segment.delete();
        }
    }

    /** Switches to a boot. If it has segments, truncates a torn tail and continues after the last record. */
    private void ensureBoot(String bootId) throws IOException {
        if (boot.equals(bootId)) {
            return;
        }
        close();
        boot = bootId;
        lastSeq = 0;
        receivedSeq = 0;
        lastTs = 0;
        size = 0;
        Optional<Segment> last = Segment.list(directory).stream()
                .filter(segment -> segment.boot().equals(bootId))
                .reduce((earlier, later) -> later);
        if (last.isEmpty()) {
            return;
        }
        try (Segment.Scanner scanner = last.get().scan()) {
            boolean origin = true;
            for (Optional<byte[]> record = scanner.next(); record.isPresent(); record = scanner.next()) {
                if (!origin) {
                    LogEntry entry = LogEntry.fromBytes(record.get());
                    lastSeq = Math.max(lastSeq, entry.seq());
                    lastTs = Math.max(lastTs, entry.ts());
                }
                origin = false;
            }
            size = scanner.offset();
        }
        if (last.get().isPacked()) {
            // The segment belongs to an earlier boot; any further lines go into a new one.
            size = 0;
            return;
        }
        if (size == 0) {
            Files.delete(last.get().file());
            return;
        }
        FileChannel channel = FileChannel.open(last.get().file(), StandardOpenOption.WRITE);
        channel.truncate(size);
        channel.position(size);
        open = channel;
        current = last.get();
    }

    private void close() throws IOException {
        FileChannel channel = open;
        open = null;
        current = null;
        size = 0;
        if (channel != null) {
            channel.force(false);
            channel.close();
        }
    }
}
