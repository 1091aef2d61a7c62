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

/** Writes the segments of one instance; callers take turns on this object's lock. */
final class LogWriter {
    private static final Logger log = LoggerFactory.getLogger(LogWriter.class);
    private static final long IDLE_MS = 3_600_000;
    /** Bytes that are stored with each line: without them, who writes tiny lines would have the node work for hundreds of thousands a second. */
    private static final int OF_EACH = 64;

    private final Path directory;
    private final LogPace pace;
    private final long instanceBytes;
    private final LogLosses losses;
    private @Nullable FileChannel open;
    private @Nullable Segment current;
    private String boot = "";
    private long size;
    private long lastSeq;
    private long lastTs;
    private boolean retired;
    /** When lines last came, stored or not. Written under the lock, read by anybody. */
    private volatile long usedMs;

    private volatile boolean isTooFast;

    LogWriter(Path directory, LogLimits limits, LogLosses losses) {
        this.losses = losses;
        this.directory = directory;
        this.pace = new LogPace(limits);
        this.instanceBytes = limits.instanceBytes();
    }

    /**
     * @param bytesPerSecond what it may write for long
     * @return how many bytes were written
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
            boolean allowed = pace.take(OF_EACH + record.line().length, ts, bytesPerSecond);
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
        losses.add(LogLosses.Where.GUEST, overrun);
        losses.add(LogLosses.Where.AGENT, refused);
        isTooFast = overRate;
        return batch.size();
    }

    /** Says that everything from there up to now came too fast; nothing for 0. */
    private long gap(long ts, long from, ByteArrayOutputStream batch) {
        if (from > 0) {
            Segment.frame(new LogEntry.Gap(ts, from, lastSeq, "rate").toBytes(), batch);
        }
        return 0;
    }

    long usedMs() {
        return usedMs;
    }

    /** Whether some of the last lines were refused for that. */
    boolean isTooFast() {
        return isTooFast;
    }

    /** Deletes a segment; if it is being written to, the next line begins another, with the numbers going on. */
    synchronized void remove(Segment segment) throws IOException {
        if (segment.equals(current)) {
            close();
        }
        segment.delete();
    }

    /**
     * Lets go of a file that nobody has written to for an hour, and of everything when nothing was left to keep.
     *
     * @param oldestMs whoever wrote nothing since then, and has nothing left, is forgotten with its numbers
     */
    synchronized void rest(long oldestMs, long nowMs) throws IOException {
        if (open != null && lastTs < nowMs - IDLE_MS) {
            letGo();
        }
        retired |= open == null && lastTs < oldestMs && !Files.exists(directory);
    }

    /** Another one takes its place; the next line finds its numbers on disk. */
    synchronized boolean isRetired() {
        return retired;
    }

    synchronized void system(LogOrigin origin, String bootId, String text, long nowMs) throws IOException {
        ensureBoot(bootId);
        long ts = Math.max(nowMs, lastTs);
        ByteArrayOutputStream batch = new ByteArrayOutputStream(256);
        long before = lastSeq;
        lastSeq++;
        Segment.frame(new LogEntry.Line(ts, lastSeq, "system", text, false, false, false).toBytes(), batch);
        write(origin, batch, ts, before);
        // The boot is over, and its instance may be.
        letGo();
    }

    /** The next line looks for the end of the file again. */
    private void letGo() throws IOException {
        boot = "";
        close();
    }

    synchronized long storedUpTo(String bootId) throws IOException {
        ensureBoot(bootId);
        return lastSeq;
    }

    /** @param before number of the last record on disk: what a failure goes back to, so that the loss shows as a gap */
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

    /** All before the one that is written to. What cannot be packed stays as it is. */
    private void pack(Segment last) throws IOException {
        for (Segment sealed : Segment.list(directory)) {
            if (!sealed.isPacked() && !sealed.equals(last)) {
                try {
                    sealed.pack();
                } catch (IOException e) {
                    log.warn("log segment not packed file={}", sealed.file(), e);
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

    /** Goes on where an earlier writer of this boot stopped, after cutting a torn tail (LG4). */
    private void ensureBoot(String bootId) throws IOException {
        if (boot.equals(bootId)) {
            return;
        }
        close();
        boot = bootId;
        lastSeq = 0;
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
            // Of a boot of before; should it have more to say, that goes into a file of its own.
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
