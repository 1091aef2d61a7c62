package dev.vt.edge.table;

import dev.vt.api.edge.EdgeTable;
import dev.vt.api.edge.EdgeTableChange;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of changes since a table was saved in full. It is a file next to the table, with one line per change that
 * starts with the change's SHA-256.
 */
record TableChangeLog(Path file) {
    private static final Logger log = LoggerFactory.getLogger(TableChangeLog.class);
    private static final String ENDING = ".changes";
    private static final String TABLE = ".json";
    private static final int DIGEST = 64;
    /** Limits the time that replaying the log adds to start-up. */
    private static final long MAX_BYTES = 1 << 20;

    /** Returns the change log of a saved table. */
    static TableChangeLog of(Path table) {
        return new TableChangeLog(
                table.resolveSibling(String.valueOf(table.getFileName()).replace(TABLE, ENDING)));
    }

    /** Deletes change logs whose table is missing. */
    static void deleteAbandoned(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path each : files.toList()) {
                String name = String.valueOf(each.getFileName());
                if (name.endsWith(ENDING) && !Files.exists(each.resolveSibling(name.replace(ENDING, TABLE)))) {
                    Files.deleteIfExists(each);
                }
            }
        }
    }

    /** Empties the log. Call it before the table file appears, so that stale changes are never applied to it. */
    void clear() throws IOException {
        Files.write(file, new byte[0]);
    }

    /**
     * Appends a change durably.
     *
     * @return false if the log is full
     */
    boolean add(EdgeTableChange change) throws IOException {
        byte[] json = Json.bytes(change);
        String line = Digests.sha256Hex(json) + new String(json, StandardCharsets.UTF_8) + "\n";
        ByteBuffer bytes = ByteBuffer.wrap(line.getBytes(StandardCharsets.UTF_8));
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.APPEND)) {
            if (channel.size() + bytes.remaining() > MAX_BYTES) {
                return false;
            }
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
            return true;
        }
    }

    /** Applies the changes up to the last intact one; a crash may have truncated the next. */
    EdgeTable applyTo(EdgeTable saved) throws IOException {
        if (!Files.exists(file)) {
            return saved;
        }
        EdgeTable now = saved;
        List<String> lines = new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .lines()
                .toList();
        for (String line : lines) {
            byte[] json = line.substring(Math.min(DIGEST, line.length())).getBytes(StandardCharsets.UTF_8);
            if (!line.startsWith(Digests.sha256Hex(json))) {
                log.warn("a saved change is damaged file={} revision={}", file.getFileName(), now.revision());
                break;
            }
            EdgeTableChange change = TableReader.change(new ByteArrayInputStream(json));
            // Skip other changes: a predecessor may have written them while this process was taking over.
            if (change.since() == now.revision()) {
                now = change.applyTo(now);
            }
        }
        return now;
    }
}
