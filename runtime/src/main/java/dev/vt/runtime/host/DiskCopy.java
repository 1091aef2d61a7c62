package dev.vt.runtime.host;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Copies disk images, with reflinks where the file system supports them and otherwise as sparse files. */
public final class DiskCopy {
    private DiskCopy() {}

    /**
     * @param from a file or block device that is not being written
     * @param to created if missing; a larger file keeps its size
     * @throws HostCommand.CommandException if {@code cp} fails, for example because the disk is full
     */
    public static void copy(Path from, Path to) throws IOException {
        long size = Files.isRegularFile(to) ? Files.size(to) : 0;
        HostCommand.run(List.of(
                "cp",
                "--reflink=auto",
                "--sparse=always",
                "--no-target-directory",
                "--",
                from.toString(),
                to.toString()));
        grow(to, size);
    }

    /** Extends a file sparsely. Does nothing for a block device or a file that is already large enough. */
    public static void grow(Path file, long bytes) throws IOException {
        if (Files.isRegularFile(file) && Files.size(file) < bytes) {
            try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
                open.setLength(bytes);
            }
        }
    }
}
