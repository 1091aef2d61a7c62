package dev.vt.edge.observe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A rotating log file with one JSON line per record. Event loops add records to a bounded queue and never block;
 * records that do not fit are counted and dropped. One thread formats and writes. Five files of 64 MiB are retained.
 */
public final class JsonLogFile<T> implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(JsonLogFile.class);
    private static final int QUEUE = 16_384;
    private static final int BATCH = 1024;
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MAX_FILE = 64L << 20;
    private static final int FILES = 5;

    private final Path file;
    private final JsonLines lines;
    private final BiConsumer<JsonLines, T> format;
    private final ArrayBlockingQueue<T> queue = new ArrayBlockingQueue<>(QUEUE);
    private final LongAdder dropped = new LongAdder();
    private final Thread writer;
    private volatile boolean closed;

    /**
     * @param truncateAddresses whether only the client's network prefix is written
     * @param format adds the fields that follow the time and the edge's id
     */
    public JsonLogFile(Path file, String edgeId, boolean truncateAddresses, BiConsumer<JsonLines, T> format) {
        this.file = file;
        this.lines = new JsonLines(edgeId, truncateAddresses);
        this.format = format;
        this.writer = Thread.ofPlatform().name("edge-access-log").daemon().start(this::writeAll);
    }

    public void add(T record) {
        if (!queue.offer(record)) {
            dropped.increment();
        }
    }

    private void writeAll() {
        List<T> batch = new ArrayList<>(BATCH);
        while (!closed || !queue.isEmpty()) {
            try {
                int count = queue.drainTo(batch, BATCH);
                for (T record : batch) {
                    lines.begin();
                    format.accept(lines, record);
                    lines.end();
                }
                if (count > 0) {
                    write(lines.take());
                }
                // Polled, because a thread that waits on the queue has to be woken by a loop for each record.
                if (count < BATCH && !closed) {
                    TimeUnit.NANOSECONDS.sleep(PERIOD_NANOS);
                }
            } catch (InterruptedException e) {
                closed = true;
            } catch (IOException e) {
                log.warn("access log could not be written lines={}", batch.size(), e);
            }
            batch.clear();
        }
        long lost = dropped.sum();
        if (lost > 0) {
            log.warn("access log was incomplete dropped={}", lost);
        }
    }

    private void write(byte[] bytes) throws IOException {
        rotateIfFull();
        Files.write(file, bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private void rotateIfFull() throws IOException {
        if (!Files.exists(file) || Files.size(file) < MAX_FILE) {
            return;
        }
        for (int i = FILES - 1; i > 0; i--) {
            Path older = i == 1 ? file : numbered(i - 1);
            if (Files.exists(older)) {
                Files.move(older, numbered(i), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private Path numbered(int i) {
        return file.resolveSibling(file.getFileName() + "." + i);
    }

    @Override
    public void close() {
        closed = true;
        try {
            writer.join(5000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
