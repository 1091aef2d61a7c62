package dev.vt.backup.extract;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.backup.format.BackupFile;
import dev.vt.backup.format.DatabaseLayout;
import dev.vt.backup.format.ResourceKey;
import dev.vt.backup.format.WalHistory;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.backup.recovery.Catalog;
import dev.vt.images.layer.TarEntry;
import dev.vt.images.layer.TarReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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
    List<String> extract(Catalog.Backup backup) throws IOException {
        Catalog.Base base = Objects.requireNonNull(backup.base());
        Path data = Files.createDirectory(
                out.resolve("data"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        try (InputStream tar = new Parts(backup.id(), base.parts())) {
            unpack(new TarReader(tar), data);
        }
        List<String> notes = new ArrayList<>();
        copyWal(base.firstSegment(), data).ifPresent(notes::add);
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
    private Optional<String> copyWal(String first, Path data) throws IOException {
        Path directory = Files.createDirectories(data.resolve("pg_wal"));
        NavigableSet<String> stored = store.list(walObject("")).stream()
                .map(entry -> DatabaseLayout.segmentName(entry.key()))
                .collect(Collectors.toCollection(TreeSet::new));
        WalHistory history = followTimelines(first, stored, data);
        stored.removeIf(name -> name.length() != first.length());
        String next = first;
        do {
            try (InputStream segment = open(walObject(next))) {
                progress.accept(Math.toIntExact(Files.copy(segment, directory.resolve(next))));
            }
            next = history.segment(WalHistory.numberOf(next) + 1);
        } while (stored.contains(next));
        if (stored.higher(next) == null) {
            return Optional.empty();
        }
        return Optional.of(
                stored.tailSet(next).stream().anyMatch(history::includes)
                        ? "the store has lost the WAL segment " + next + ", so the data ends before it"
                        : "the data ends at a failover or restore; later changes need a later base backup");
    }

    /** Returns the newest timeline that descends from the base backup, and makes it the target of the recovery. */
    private WalHistory followTimelines(String first, NavigableSet<String> stored, Path data) throws IOException {
        for (String name : stored.tailSet(first, false).descendingSet()) {
            if (!name.matches("[0-9A-F]{8}\\.HISTORY")) {
                continue;
            }
            String file;
            try (InputStream content = open(walObject(name))) {
                file = new String(content.readAllBytes(), UTF_8);
            }
            WalHistory history = WalHistory.parse(WalHistory.timelineOf(name), file);
            if (history.includes(first)) {
                Files.writeString(data.resolve("pg_wal").resolve(WalHistory.fileName(history.timeline())), file);
                // Only archive recovery changes timelines. It reads pg_wal when its command fails.
                Files.writeString(data.resolve("recovery.signal"), "");
                Files.writeString(
                        data.resolve("postgresql.conf"),
                        "\nrestore_command = 'exit 1'\nhot_standby = off\nrecovery_target_timeline = '"
                                + history.timeline() + "'\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
                return history;
            }
        }
        return new WalHistory(WalHistory.timelineOf(first), List.of());
    }

    private String walObject(String name) {
        return DatabaseLayout.segment(DatabaseLayout.root(database.id()), name);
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
