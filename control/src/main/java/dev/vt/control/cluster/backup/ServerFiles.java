package dev.vt.control.cluster.backup;

import dev.vt.backup.format.BackupFormatException;
import dev.vt.images.DurableFiles;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of a data directory that a backup file holds after the log: the blobs of the built-in registry, and the site backups that were taken
 * while the cluster had no store. Files of older versions end after the log.
 *
 * <pre>
 * UTF path, long size, content
 * …
 * UTF ""
 * </pre>
 */
public final class ServerFiles {
    public static final String SITE_BACKUPS = "site-backups";

    /** Below {@link #SITE_BACKUPS}: one directory for each server whose backup file was restored. */
    public static final String RESTORED = "restored";

    private static final String BLOBS = "registry/blobs";
    private static final Pattern PATH =
            Pattern.compile("(" + BLOBS + "|" + SITE_BACKUPS + ")(/[0-9A-Za-z_][0-9A-Za-z._-]*)+");

    private ServerFiles() {}

    /** The number and total size of the files in a backup. */
    public record Totals(long files, long bytes) {
        Totals plus(long size) {
            return new Totals(files + 1, bytes + size);
        }
    }

    /** Call it after the log was written, so that every blob that the log references is included. */
    public static Totals write(Path dataDir, OutputStream to) throws IOException {
        DataOutputStream out = new DataOutputStream(to);
        Totals totals = new Totals(0, 0);
        for (String path : Stream.concat(list(dataDir, BLOBS).stream(), list(dataDir, SITE_BACKUPS).stream())
                .toList()) {
            FileChannel file;
            try {
                file = FileChannel.open(dataDir.resolve(path));
            } catch (NoSuchFileException e) {
                // It was unreferenced, and has been deleted since the listing.
                continue;
            }
            try (file) {
                long size = file.size();
                out.writeUTF(restoredPath(dataDir, path));
                out.writeLong(size);
                copy(file, 0, size, out);
                totals = totals.plus(size);
            }
        }
        out.writeUTF("");
        out.flush();
        return totals;
    }

    /** A site backup names the server that has it, and a restored server has a new id. */
    private static String restoredPath(Path dataDir, String path) throws IOException {
        String restored = SITE_BACKUPS + "/" + RESTORED + "/";
        return path.startsWith(BLOBS) || path.startsWith(restored)
                ? path
                : restored
                        + Files.readString(dataDir.resolve("server-id")).strip()
                        + path.substring(SITE_BACKUPS.length());
    }

    private static List<String> list(Path dataDir, String directory) throws IOException {
        List<String> paths = new ArrayList<>();
        Files.walkFileTree(dataDir.resolve(directory), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                String path = dataDir.relativize(file).toString();
                if (attributes.isRegularFile() && PATH.matcher(path).matches() && !path.contains("/locks/")) {
                    paths.add(path);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
        return paths;
    }

    /** Copies a range of a file. */
    public static void copy(Path file, long offset, long length, OutputStream to) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            copy(channel, offset, length, to);
        }
    }

    private static void copy(FileChannel file, long offset, long length, OutputStream to) throws IOException {
        WritableByteChannel target = Channels.newChannel(to);
        for (long done = 0; done < length; ) {
            long count = file.transferTo(offset + done, length - done, target);
            if (count == 0) {
                throw new EOFException("a file is shorter than expected");
            }
            done += count;
        }
    }

    /**
     * Reads the files that follow the log.
     *
     * @param dataDir receives the files; null only checks that they can be read
     */
    public static Totals read(InputStream from, @Nullable Path dataDir) throws IOException {
        PushbackInputStream rest = new PushbackInputStream(from);
        Totals totals = new Totals(0, 0);
        int first = rest.read();
        if (first < 0) {
            return totals;
        }
        rest.unread(first);
        DataInputStream in = new DataInputStream(rest);
        for (String path = in.readUTF(); !path.isEmpty(); path = in.readUTF()) {
            if (!PATH.matcher(path).matches()) {
                throw new BackupFormatException("the backup contains a file with an unexpected path");
            }
            long size = in.readLong();
            if (dataDir == null) {
                in.skipNBytes(size);
            } else {
                extract(in, size, dataDir.resolve(path));
            }
            totals = totals.plus(size);
        }
        return totals;
    }

    private static void extract(InputStream in, long size, Path target) throws IOException {
        Files.createDirectories(Objects.requireNonNull(target.getParent()));
        Path part = target.resolveSibling("." + target.getFileName() + ".part");
        try (FileChannel file = FileChannel.open(
                part, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            if (file.transferFrom(Channels.newChannel(in), 0, size) != size) {
                throw new BackupFormatException("the backup is truncated");
            }
        }
        DurableFiles.publish(part, target);
    }
}
