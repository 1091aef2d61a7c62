package dev.vt.edge.table;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.vt.api.edge.EdgeTable;
import dev.vt.api.edge.EdgeTableChange;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import java.io.ByteArrayInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores applied tables on disk. The last five full tables are retained, each in a file named after its revision and
 * SHA-256. Later changes go to a log next to the table ({@link TableChangeLog}), so that changing one route does not
 * rewrite thousands. Used by the thread that applies tables.
 */
public final class TableStore {
    private static final Logger log = LoggerFactory.getLogger(TableStore.class);
    private static final ObjectWriter WRITER = Json.MAPPER.writer().without(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
    private static final int MAX_TABLES = 5;

    private static final Pattern NAME = Pattern.compile("table-(\\d{19})-([0-9a-f]{64})\\.json");
    private static final Pattern UNFINISHED = Pattern.compile("table\\.new\\.(\\d{1,18})");

    private final Path directory;
    /** The change log of the last saved table; null before the first save and after a failed one. */
    private @Nullable TableChangeLog changes;

    public TableStore(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        try (Stream<Path> unfinished = Files.list(directory)) {
            for (Path file : unfinished.filter(TableStore::isAbandoned).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** Returns whether this is the temporary file of a process that was killed while writing. */
    private static boolean isAbandoned(Path file) {
        Matcher name = UNFINISHED.matcher(String.valueOf(file.getFileName()));
        return name.matches() && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty();
    }

    /** Saves a full table durably. */
    public void save(EdgeTable table) throws IOException {
        changes = null;
        MessageDigest digest = Digests.newSha256();
        // The name includes the pid, because a successor process shares this directory.
        Path temporary =
                directory.resolve("table.new." + ProcessHandle.current().pid());
        try (FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            OutputStream out = new DigestOutputStream(new PacedStream(Channels.newOutputStream(channel)), digest);
            WRITER.writeValue(out, table);
            channel.force(true);
        }
        String name =
                String.format("table-%019d-%s", table.revision(), HexFormat.of().formatHex(digest.digest()));
        Path target = directory.resolve(name + ".json");
        TableChangeLog following = TableChangeLog.of(target);
        following.clear();
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
        removeOld(target);
        changes = following;
    }

    /**
     * Saves a table durably, as an incremental change if possible.
     *
     * @param change the difference from the last saved table
     */
    public void save(EdgeTable table, EdgeTableChange change) throws IOException {
        TableChangeLog following = changes;
        // Unset until the append succeeds, so that nothing is appended after a partial line.
        changes = null;
        if (following == null || !following.add(change)) {
            save(table);
        } else {
            changes = following;
        }
    }

    private void removeOld(Path newest) throws IOException {
        List<Path> all = newestFirst();
        for (Path other : all) {
            // Of two tables with the same revision, keep the later one.
            boolean sameRevision = prefix(newest).equals(prefix(other));
            if (sameRevision && !other.equals(newest)) {
                Files.deleteIfExists(other);
            }
        }
        for (Path old : all.subList(Math.min(MAX_TABLES, all.size()), all.size())) {
            Files.deleteIfExists(old);
        }
        TableChangeLog.deleteAbandoned(directory);
    }

    /**
     * Offers the saved tables, newest first, until one is accepted. Files with a wrong checksum are skipped.
     *
     * @param taker rejects a table by throwing {@link InvalidTableException}
     * @return whether a table was accepted
     */
    public boolean offer(Consumer<EdgeTable> taker) throws IOException {
        for (Path file : newestFirst()) {
            byte[] content = Files.readAllBytes(file);
            Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
            if (!name.matches() || !Digests.sha256Hex(content).equals(name.group(2))) {
                log.warn("saved table is damaged file={}", file.getFileName());
                continue;
            }
            try {
                EdgeTable table = TableReader.table(new ByteArrayInputStream(content));
                taker.accept(TableChangeLog.of(file).applyTo(table));
                return true;
            } catch (InvalidTableException e) {
                log.warn("saved table is not usable file={}", file.getFileName(), e);
            }
        }
        return false;
    }

    /** Returns the file name up to and including the revision. */
    private static String prefix(Path file) {
        return String.valueOf(file.getFileName()).substring(0, "table-".length() + 19);
    }

    private List<Path> newestFirst() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> found = new ArrayList<>(files.filter(file ->
                            NAME.matcher(String.valueOf(file.getFileName())).matches())
                    .sorted()
                    .toList());
            Collections.reverse(found);
            return found;
        }
    }

    /** An output stream that pauses between writes, to leave CPU for connections. */
    private static final class PacedStream extends FilterOutputStream {
        private final CpuPacer pacer = new CpuPacer();

        PacedStream(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            out.write(bytes, from, length);
            pacer.step();
        }
    }
}
