package dev.vt.runtime.firecracker;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the console, log and metrics of a VMM from three named pipes and retains the newest bytes. Firecracker
 * writes without blocking, so a flood does not stall the guest and costs the host at most 64 KiB per {@link #drain}.
 * The console is stored in two files in the run directory, so that it survives an agent restart. Thread-safe.
 */
final class VmmOutput implements Closeable {
    private static final int CONSOLE_BYTES = 256 << 10;

    private static final Logger log = LoggerFactory.getLogger(VmmOutput.class);
    private static final int LOG_BYTES = 8 << 10;
    /** Holds more than one line of metrics. Firecracker writes one each minute and on exit. */
    private static final int METRICS_BYTES = 64 << 10;

    private static final int PIPE_BYTES = 64 << 10;
    private static final String CONSOLE = "console.log";
    private static final String CONSOLE_ROTATED = "console.old";
    /** The file with the console output that the keeper drained after the VMM exited. */
    private static final String CONSOLE_FINAL = "last";

    private static final int MAX_COUNTERS = 8;
    private static final Pattern FAILURE_COUNTER = Pattern.compile(".*(fail|fault|panic|error).*");

    private final Path runDir;
    private final Source console;
    private final Source messages;
    private final Source metrics;
    private final RingBuffer newestMessages = new RingBuffer(LOG_BYTES);
    private final RingBuffer newestMetrics = new RingBuffer(METRICS_BYTES);
    private boolean closed;

    private static final class Source implements Closeable {
        private final RandomAccessFile pipe;
        private final FileInputStream input;

        Source(Path path) throws IOException {
            // Open for reading and writing, because opening one end of a FIFO blocks until the other is opened.
            this.pipe = new RandomAccessFile(path.toFile(), "rw");
            this.input = new FileInputStream(pipe.getFD());
        }

        /** @return the number of bytes read, without blocking */
        int read(byte[] buffer) throws IOException {
            int waiting = Math.min(input.available(), buffer.length);
            return waiting > 0 ? input.read(buffer, 0, waiting) : 0;
        }

        @Override
        public void close() throws IOException {
            pipe.close();
        }
    }

    /** @param runDir the directory in which {@code launch.sh} created the pipes */
    VmmOutput(Path runDir) throws IOException {
        this.runDir = runDir;
        this.console = new Source(runDir.resolve("console"));
        this.messages = new Source(runDir.resolve("log"));
        this.metrics = new Source(runDir.resolve("metrics"));
    }

    synchronized void drain() {
        if (closed) {
            return;
        }
        byte[] buffer = new byte[PIPE_BYTES];
        try {
            keep(buffer, console.read(buffer));
            newestMessages.append(buffer, messages.read(buffer));
            newestMetrics.append(buffer, metrics.read(buffer));
        } catch (IOException e) {
            log.warn("output of a vmm is not readable dir={}", runDir.getFileName(), e);
        }
    }

    private void keep(byte[] bytes, int length) throws IOException {
        if (length == 0) {
            return;
        }
        Path newest = runDir.resolve(CONSOLE);
        if (Files.exists(newest) && Files.size(newest) + length > CONSOLE_BYTES / 2) {
            Files.move(newest, runDir.resolve(CONSOLE_ROTATED), StandardCopyOption.REPLACE_EXISTING);
        }
        try (OutputStream out = Files.newOutputStream(newest, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            out.write(bytes, 0, length);
        }
    }

    /** The newest bytes of a VM's console, at most 256 KiB, whether it runs or not. */
    static byte[] console(Path runDir) {
        RingBuffer tail = new RingBuffer(CONSOLE_BYTES);
        for (String part : List.of(CONSOLE_ROTATED, CONSOLE, CONSOLE_FINAL)) {
            try {
                byte[] bytes = Files.readAllBytes(runDir.resolve(part));
                tail.append(bytes, bytes.length);
            } catch (NoSuchFileException e) {
                log.trace("console file does not exist", e);
            } catch (IOException e) {
                log.warn("console is not readable part={}", part, e);
            }
        }
        return tail.bytes();
    }

    /** The end of the VMM's own log, in one line. */
    synchronized String messages() {
        return printable(newestMessages.bytes());
    }

    /** Returns the non-zero failure counters of the newest metrics, as names and values. */
    synchronized String failures() {
        String text = new String(newestMetrics.bytes(), StandardCharsets.UTF_8);
        List<String> found = new ArrayList<>();
        List<String> lines = text.lines().toList();
        for (int i = lines.size() - 1; i >= 0 && found.isEmpty(); i--) {
            try {
                count(Json.parse(lines.get(i)), "", found);
                break;
            } catch (IllegalArgumentException e) {
                // The line is truncated, so try the previous one.
                log.trace("incomplete line of metrics", e);
            }
        }
        return String.join(" ", found);
    }

    private static void count(JsonNode node, String path, List<String> found) {
        for (var field : node.properties()) {
            String name = path + field.getKey();
            if (field.getValue().isObject()) {
                count(field.getValue(), name + ".", found);
            } else if (field.getValue().asLong() > 0
                    && FAILURE_COUNTER.matcher(field.getKey()).matches()
                    && found.size() < MAX_COUNTERS) {
                found.add(printable(name.getBytes(StandardCharsets.UTF_8)) + "="
                        + field.getValue().asLong());
            }
        }
    }

    /** At most 400 characters, the last ones. */
    static String printable(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8)
                .strip()
                .replaceAll("\\s+", " ")
                .replaceAll("[^\\x20-\\x7e]", "?");
        return text.substring(Math.max(0, text.length() - 400));
    }

    @Override
    public synchronized void close() {
        closed = true;
        for (Source source : List.of(console, messages, metrics)) {
            try {
                source.close();
            } catch (IOException e) {
                log.debug("closing a pipe failed", e);
            }
        }
    }
}
