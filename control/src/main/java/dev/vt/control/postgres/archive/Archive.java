package dev.vt.control.postgres.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.backup.format.BackupFile;
import dev.vt.backup.format.BackupFormatException;
import dev.vt.backup.format.DatabaseLayout;
import dev.vt.backup.format.WalHistory;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The objects of one database in a backup store. Each is compressed and encrypted. Thread-safe; calls block.
 *
 * <pre>
 * postgres/DATABASE/base/BACKUP/PART    a tar archive, split into parts
 * postgres/DATABASE/wal/SEGMENT
 * postgres/DATABASE/wal/TIMELINE.history
 * </pre>
 */
public final class Archive implements AutoCloseable {
    private static final int PART_BYTES = 64 << 20;
    private static final Pattern SEGMENT = Pattern.compile("[0-9A-F]{24}");

    private final ObjectStore store;
    private final String root;
    private final DatabaseKey key;
    private final Path directory;
    private final ServerContext context;

    Archive(ObjectStore store, String root, DatabaseKey key, Path directory, ServerContext context) {
        this.store = store;
        this.root = root;
        this.key = key;
        this.directory = directory;
        this.context = context;
    }

    public void putSegment(String name, byte[] content) throws IOException {
        put(segment(name), out -> out.write(content));
    }

    public void putHistory(long timeline, String file) throws IOException {
        put(segment(WalHistory.fileName(timeline)), out -> out.write(file.getBytes(UTF_8)));
    }

    public String history(long timeline) throws IOException {
        return new String(read(segment(WalHistory.fileName(timeline))), UTF_8);
    }

    /** Returns the names of the stored segments. */
    public Set<String> segments() throws IOException {
        return list("wal/").stream()
                .map(DatabaseLayout::segmentName)
                .filter(SEGMENT.asMatchPredicate())
                .collect(Collectors.toSet());
    }

    /** Whether all its parts exist. */
    public boolean has(Database.BaseBackup base) throws IOException {
        Set<String> stored = Set.copyOf(list("base/" + base.id() + "/"));
        return IntStream.range(0, base.parts()).allMatch(number -> stored.contains(part(base.id(), number)));
    }

    /** Stores a stream of at most about {@code maxBytes}, and returns the number of its parts. */
    public int putBaseBackup(String id, InputStream tar, long maxBytes) throws IOException {
        PushbackInputStream in = new PushbackInputStream(tar);
        int parts = 0;
        for (int next = in.read(); next >= 0; next = in.read()) {
            if ((long) parts * PART_BYTES > maxBytes) {
                throw new IOException("the base backup is larger than the database's disk");
            }
            in.unread(next);
            put(part(id, parts++), out -> copyPart(in, out));
        }
        return parts;
    }

    private static void copyPart(InputStream in, OutputStream out) throws IOException {
        byte[] buffer = new byte[64 << 10];
        int read = buffer.length;
        for (int done = 0; done < PART_BYTES && read == buffer.length; done += read) {
            read = in.readNBytes(buffer, 0, buffer.length);
            out.write(buffer, 0, read);
        }
    }

    public void readBaseBackup(Database.BaseBackup base, OutputStream out) throws IOException {
        for (int part = 0; part < base.parts(); part++) {
            get(part(base.id(), part), out);
        }
    }

    /** Writes the stored segments in a range, each after a line with its name and length, and without trailing zeros. PostgreSQL detects a gap. */
    public void readSegments(WalHistory history, String first, String last, OutputStream out) throws IOException {
        for (String name : new TreeSet<>(segments())) {
            if (name.compareTo(first) >= 0 && name.compareTo(last) <= 0 && history.includes(name)) {
                byte[] content = read(segment(name));
                int length = content.length;
                while (length > 1 && content[length - 1] == 0) {
                    length--;
                }
                out.write((name + " " + length + "\n").getBytes(UTF_8));
                out.write(content, 0, length);
            }
        }
    }

    /** Deletes all other base backups, including incomplete ones, and the WAL before the oldest of these. No base backup may be running. */
    public void retain(List<Database.BaseBackup> bases) throws IOException {
        for (String object : list("base/")) {
            if (bases.stream().noneMatch(base -> object.startsWith(root + "base/" + base.id() + "/"))) {
                store.delete(object);
            }
        }
        for (String object : list("wal/")) {
            if (!bases.isEmpty() && object.compareTo(segment(bases.getFirst().firstSegment())) < 0) {
                store.delete(object);
            }
        }
    }

    public void deleteAll() throws IOException {
        for (String object : list("")) {
            store.delete(object);
        }
    }

    private List<String> list(String prefix) throws IOException {
        return store.list(root + prefix).stream().map(ObjectStore.Entry::key).toList();
    }

    private String segment(String name) {
        return DatabaseLayout.segment(root, name);
    }

    private String part(String id, int number) {
        return DatabaseLayout.part(root, id, number);
    }

    private void put(String object, BackupFile.Content content) throws IOException {
        Path file = directory.resolve(context.ids().next("object"));
        try {
            BackupFile.create(
                    file, key.forObject(object), context.ids(), context.clock().instant(), context.random(), content);
            store.put(object, file);
        } finally {
            Files.deleteIfExists(file);
            Files.deleteIfExists(file.resolveSibling(file.getFileName() + ".part"));
        }
    }

    private byte[] read(String object) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        get(object, content);
        return content.toByteArray();
    }

    private void get(String object, OutputStream out) throws IOException {
        Path file = directory.resolve(context.ids().next("object"));
        try {
            if (!store.get(object, file)) {
                throw new DamagedArchiveException("the backup store has lost " + object, null);
            }
            try (InputStream content = BackupFile.open(file, key.forObject(object))) {
                content.transferTo(out);
            }
        } catch (BackupFormatException e) {
            throw new DamagedArchiveException(object + " in the backup store is corrupt", e);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    @Override
    public void close() {
        store.close();
    }
}
