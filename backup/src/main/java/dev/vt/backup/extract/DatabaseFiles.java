package dev.vt.backup.extract;

import dev.vt.backup.format.BackupFile;
import dev.vt.backup.format.DatabaseLayout;
import dev.vt.backup.format.ResourceKey;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.backup.recovery.Catalog;
import dev.vt.images.layer.TarEntry;
import dev.vt.images.layer.TarReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/** Builds a data directory from a base backup and the WAL after it, which PostgreSQL replays at its first start. Used by one thread. */
record DatabaseFiles(ObjectStore store, Catalog.Subject database, Path out, IntConsumer progress) {
    private static final int TIMELINE_DIGITS = 8;

    List<String> extract(Catalog.Backup backup) throws IOException {
        Catalog.Base base = Objects.requireNonNull(backup.base());
        Path data = Files.createDirectory(
                out.resolve("data"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        try (InputStream tar = new Parts(backup.id(), base.parts())) {
            unpack(new TarReader(tar), data);
        }
        List<String> notes = new ArrayList<>();
        copyWal(base.firstSegment(), Files.createDirectories(data.resolve("pg_wal")))
                .ifPresent(notes::add);
        Files.delete(download());
        notes.add("start PostgreSQL "
                + Files.readString(data.resolve("PG_VERSION")).strip()
                + " as the owner of the files, who must not be root: postgres -D '" + data + "' -k '" + data
                + "' -h ''");
        notes.add("then connect: psql -h '" + data + "' -U postgres app");
        return notes;
    }

    /** Creates no links, so no entry can lead out of the directory. */
    private static void unpack(TarReader tar, Path data) throws IOException {
        for (TarEntry entry = tar.next(); entry != null; entry = tar.next()) {
            Path target = data.resolve(entry.name()).normalize();
            if (target.startsWith(data) && entry.type() == TarEntry.Type.DIRECTORY) {
                Files.createDirectories(target);
            } else if (target.startsWith(data) && entry.type() == TarEntry.Type.FILE) {
                Files.createDirectories(Objects.requireNonNull(target.getParent()));
                Files.copy(tar.content(entry), target);
            } else {
                throw new IOException(
                        "the base backup has a link, a special file or a path outside the data directory: "
                                + entry.name());
            }
        }
    }

    /** Copies consecutive segments. Returns a warning if the store has later ones. */
    private Optional<String> copyWal(String first, Path directory) throws IOException {
        String root = DatabaseLayout.root(database.id());
        NavigableSet<String> stored = store.list(DatabaseLayout.segment(root, "")).stream()
                .map(entry -> DatabaseLayout.segmentName(entry.key()))
                .filter(name -> name.length() == first.length())
                .collect(Collectors.toCollection(TreeSet::new));
        String next = first;
        do {
            try (InputStream segment = open(DatabaseLayout.segment(root, next))) {
                int bytes = Math.toIntExact(Files.copy(segment, directory.resolve(next)));
                progress.accept(bytes);
                next = after(next, bytes);
            }
        } while (stored.contains(next));
        String later = stored.higher(next);
        if (later == null) {
            return Optional.empty();
        }
        return Optional.of(
                later.regionMatches(0, first, 0, TIMELINE_DIGITS)
                        ? "the store has lost the WAL segment " + next + ", so the data ends before it"
                        : "the data ends at a failover or restore; later changes need a later base backup");
    }

    /** A name is the timeline, the upper 32 bits of the position, and the number of the segment within those 4 GiB. */
    static String after(String segment, int segmentBytes) {
        long high = HexFormat.fromHexDigitsToLong(segment, 8, 16);
        long number = HexFormat.fromHexDigitsToLong(segment, 16, 24) + 1;
        boolean wraps = number * segmentBytes >= 1L << 32;
        return "%s%08X%08X"
                .formatted(segment.substring(0, TIMELINE_DIGITS), wraps ? high + 1 : high, wraps ? 0 : number);
    }

    private Path download() {
        return out.resolve(".download");
    }

    private InputStream open(String object) throws IOException {
        if (!store.get(object, download())) {
            throw new IOException("the backup store has lost " + object);
        }
        return BackupFile.open(download(), new ResourceKey(HexFormat.of().parseHex(database.key()), object));
    }

    /** Joins the parts of a base backup, and downloads one at a time. */
    private final class Parts extends InputStream {
        private final String backupId;
        private final int count;
        private InputStream current = InputStream.nullInputStream();
        private int next;

        Parts(String backupId, int count) {
            this.backupId = backupId;
            this.count = count;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            int read = current.read(bytes, from, length);
            while (read < 0 && next < count) {
                current.close();
                current = open(DatabaseLayout.part(DatabaseLayout.root(database.id()), backupId, next++));
                read = current.read(bytes, from, length);
            }
            progress.accept(Math.max(0, read));
            return read;
        }

        @Override
        public void close() throws IOException {
            current.close();
        }
    }
}
