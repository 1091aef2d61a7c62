package dev.vt.agent.logforward;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Writes records as JSON lines to {@code NAME.ndjson}. A full file is rotated to {@code NAME.ndjson.1}, then
 * {@code .2}, and so on. The oldest file is deleted, whether or not it has been collected.
 */
final class FileExporter implements LogExporter {
    static final long MAX_FILE_BYTES = 64L << 20;
    static final int ROTATED_FILES = 8;
    private static final Duration SYNC_INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_PARTIAL_LINE = 64 << 10;

    private final Path file;
    private final long maxBytes;
    private FileChannel channel;

    FileExporter(Path file, long maxBytes) throws IOException {
        this.file = file;
        this.maxBytes = maxBytes;
        this.channel = open(file);
    }

    private static FileChannel open(Path file) throws IOException {
        FileChannel channel = FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----")));
        try {
            truncatePartialLine(channel);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Truncates a partial line left by a crash. That record is sent again. */
    private static void truncatePartialLine(FileChannel channel) throws IOException {
        long size = channel.size();
        ByteBuffer tail = ByteBuffer.allocate((int) Math.min(size, MAX_PARTIAL_LINE));
        long begin = size - tail.capacity();
        while (tail.hasRemaining() && channel.read(tail, begin + tail.position()) >= 0) {
            // Read until the buffer is full.
        }
        int end = tail.position();
        while (end > 0 && tail.get(end - 1) != '\n') {
            end--;
        }
        channel.truncate(begin + end);
        channel.position(begin + end);
    }

    @Override
    public void send(List<ObjectNode> records) throws IOException {
        if (channel.size() >= maxBytes) {
            rotate();
        }
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (ObjectNode record : records) {
            lines.writeBytes(Json.bytes(record));
            lines.write('\n');
        }
        ByteBuffer bytes = ByteBuffer.wrap(lines.toByteArray());
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    private void rotate() throws IOException {
        channel.force(true);
        channel.close();
        for (int number = ROTATED_FILES - 1; number >= 0; number--) {
            Path older = number == 0 ? file : numbered(number);
            if (Files.exists(older)) {
                Files.move(older, numbered(number + 1), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        channel = open(file);
    }

    private Path numbered(int number) {
        return file.resolveSibling(file.getFileName() + "." + number);
    }

    @Override
    public Duration deliveryDelay() {
        return SYNC_INTERVAL;
    }

    @Override
    public void check() throws IOException {
        channel.force(false);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
