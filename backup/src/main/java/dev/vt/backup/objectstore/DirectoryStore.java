package dev.vt.backup.objectstore;

import dev.vt.images.DurableFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** A store in a directory, which is usually a network file system. */
record DirectoryStore(Path root) implements ObjectStore {
    private static final String UNFINISHED = ".part";

    /** Never creates the root: if it is an unmounted mount point, backups would fill the local disk. */
    private Path resolve(String key) throws IOException {
        if (!Files.isDirectory(root)) {
            throw new IOException("the directory " + root + " does not exist");
        }
        return root.resolve(key);
    }

    @Override
    public void put(String key, Path content) throws IOException {
        Path target = resolve(key);
        // The random part keeps two servers from writing to one file. Retention deletes what a crash leaves.
        Path part = target.resolveSibling(target.getFileName() + "." + UUID.randomUUID() + UNFINISHED);
        try {
            Files.createDirectories(Objects.requireNonNull(target.getParent()));
            try (OutputStream out = Files.newOutputStream(part)) {
                Files.copy(content, out);
            }
            DurableFiles.publish(part, target);
        } catch (AccessDeniedException e) {
            throw new IOException(
                    "the user " + System.getProperty("user.name") + " may not write to " + e.getFile(), e);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    @Override
    public boolean get(String key, Path target) throws IOException {
        Path source = resolve(key);
        if (!Files.isRegularFile(source)) {
            return false;
        }
        Files.copy(source, target, StandardCopyOption.REPLACE_EXISTING);
        return true;
    }

    @Override
    public List<Entry> list(String prefix) throws IOException {
        List<Entry> entries = new ArrayList<>();
        Files.walkFileTree(resolve(prefix.substring(0, prefix.lastIndexOf('/') + 1)), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                String key = root.relativize(file).toString();
                if (key.startsWith(prefix)) {
                    entries.add(new Entry(key, attributes.lastModifiedTime().toInstant()));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw new IOException(
                        "cannot read " + file + " as the user " + System.getProperty("user.name"), failure);
            }
        });
        entries.sort(Comparator.comparing(Entry::key));
        return entries;
    }

    @Override
    public void delete(String key) throws IOException {
        Path file = resolve(key);
        Files.deleteIfExists(file);
        Path parent = Objects.requireNonNull(file.getParent());
        try (DirectoryStream<Path> rest = Files.newDirectoryStream(parent)) {
            if (!rest.iterator().hasNext()) {
                Files.delete(parent);
            }
        }
    }

    @Override
    public void close() {}
}
