package dev.vt.backup.extract;

import dev.vt.api.node.BackupStore;
import dev.vt.backup.Cancellation;
import dev.vt.backup.Repository;
import dev.vt.backup.ResticEngine;
import dev.vt.backup.format.BackupFormatException;
import dev.vt.backup.format.DiskDecoder;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.backup.recovery.Catalog;
import dev.vt.backup.recovery.RecoveryFile;
import dev.vt.images.DurableFiles;
import dev.vt.kernel.Digests;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * Extracts one backup. Calls block.
 *
 * @param programDirectories where to look for restic and e2fsprogs
 * @param progress receives the size of each block that was read
 */
public record Extraction(List<Path> programDirectories, Clock clock, IntConsumer progress, Cancellation cancellation) {
    /**
     * Returns what the user must know about the result. A failure leaves the directory empty.
     *
     * @param out an empty directory, as an absolute path
     */
    public List<String> run(
            RecoveryFile file, Catalog catalog, Catalog.Subject subject, Catalog.Backup backup, Path out)
            throws IOException {
        BackupStore store = catalog.storeOf(backup, file);
        try {
            return switch (subject.kind()) {
                case VOLUME -> volume(new Source(store, subject, backup), out);
                case VM -> vm(new Source(store, subject, backup), out);
                case SITE -> {
                    save(new Source(store, subject, backup), ResticEngine.SITE_FILE, out);
                    yield backup.only() == null
                            ? List.of()
                            : List.of("this backup has only the site's " + backup.only());
                }
                case DATABASE -> {
                    try (ObjectStore opened = ObjectStore.of(store, clock)) {
                        yield new DatabaseFiles(opened, subject, out, progress).extract(backup);
                    }
                }
            };
        } catch (IOException | RuntimeException e) {
            try (Stream<Path> written = Files.list(out)) {
                written.toList().forEach(DurableFiles::deleteTree);
            }
            throw e;
        }
    }

    public Optional<Path> program(String name) {
        return programDirectories.stream()
                .map(directory -> directory.resolve(name))
                .filter(path -> Files.isRegularFile(path) && Files.isExecutable(path))
                .findFirst();
    }

    private record Source(BackupStore store, Catalog.Subject subject, Catalog.Backup backup) {
        Catalog.Snapshot snapshot() {
            return Objects.requireNonNull(backup.snapshot());
        }
    }

    private List<String> volume(Source source, Path out) throws IOException {
        Path image = save(source, ResticEngine.VOLUME_FILE, out);
        Optional<Path> debugfs = program("debugfs");
        if (debugfs.isEmpty()) {
            return List.of(
                    "debugfs is not installed, so the result is the ext4 image volume.raw; open it with 7-Zip, or install e2fsprogs and extract again");
        }
        List<String> skipped = new Ext4Files(debugfs.get(), image, cancellation).extract();
        if (skipped.isEmpty()) {
            Files.delete(image);
            return List.of();
        }
        return Stream.concat(
                        Stream.of("some files were not extracted; the ext4 image volume.raw has the whole backup"),
                        skipped.stream())
                .toList();
    }

    private List<String> vm(Source source, Path out) throws IOException {
        try (DiskDecoder disks =
                new DiskDecoder((id, bytes) -> Optional.of(createDisk(out.resolve(diskFile(source, id)), bytes)))) {
            read(source, ResticEngine.VM_FILE, disks);
            if (!disks.isComplete()) {
                throw new IOException("the backup is truncated");
            }
        }
        String image = source.subject().baseImage();
        return image == null
                ? List.of()
                : List.of(
                        "root.raw is not bootable: it is an ext4 layer whose directory upper has only the changes to the image "
                                + image);
    }

    /** A name in the stream never becomes a path. */
    private static String diskFile(Source source, String id) {
        if (id.equals("root")) {
            return "root.raw";
        }
        String name = source.snapshot().diskNames().get(id);
        if (name == null) {
            throw new BackupFormatException("the backup has an unknown disk");
        }
        return "disk-" + name + ".raw";
    }

    private static Path createDisk(Path path, long bytes) {
        try (RandomAccessFile disk = new RandomAccessFile(Files.createFile(path).toFile(), "rw")) {
            disk.setLength(bytes);
            return path;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path save(Source source, String name, Path out) throws IOException {
        try (SparseFile file = new SparseFile(out.resolve(name))) {
            read(source, name, file);
        }
        return out.resolve(name);
    }

    private void read(Source source, String name, OutputStream target) throws IOException {
        Catalog.Snapshot snapshot = source.snapshot();
        MessageDigest sha256 = Digests.newSha256();
        OutputStream counted = new DigestOutputStream(target, sha256) {
            @Override
            public void write(byte[] bytes, int from, int count) throws IOException {
                super.write(bytes, from, count);
                progress.accept(count);
            }
        };
        Repository repository = new Repository(
                source.store(), snapshot.repository(), source.subject().key().getBytes(StandardCharsets.US_ASCII));
        ResticEngine.readOnClient(
                program("restic").orElseThrow(() -> new IOException("restic is not installed")),
                repository,
                snapshot.tag(),
                name,
                counted,
                cancellation);
        if (snapshot.sha256() != null
                && !snapshot.sha256().equals(HexFormat.of().formatHex(sha256.digest()))) {
            throw new IOException("the checksum does not match the backup");
        }
    }
}
