package dev.vt.runtime.host;

import dev.vt.os.DiskFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A nearly empty ext4 image, stored as its non-zero blocks: a few hundred KiB for a disk of 4 GiB. Immutable. */
public final class EmptyDisk {
    private static final int BLOCK = 4096;
    private static final byte[] ZEROS = new byte[BLOCK];

    private final long bytes;
    private final List<Extent> extents;

    /** A non-zero block of at most {@link #BLOCK} bytes. */
    private record Extent(long offset, byte[] content) {}

    private EmptyDisk(long bytes, List<Extent> extents) {
        this.bytes = bytes;
        this.extents = extents;
    }

    /**
     * Formats a disk and reads it.
     *
     * @param file a temporary file, which is created and removed
     */
    public static EmptyDisk make(Path file, long bytes) throws IOException {
        Files.deleteIfExists(file);
        try {
            try (RandomAccessFile disk = new RandomAccessFile(file.toFile(), "rw")) {
                disk.setLength(bytes);
            }
            HostCommand.run(List.of(
                    "mke2fs",
                    "-q",
                    "-F",
                    "-t",
                    "ext4",
                    "-m",
                    "0",
                    "-O",
                    "^has_journal,^resize_inode,^metadata_csum",
                    "-E",
                    // mke2fs skips zeroing discarded blocks; otherwise the inode tables would take 1/64 of the disk.
                    "discard,root_owner=0:0",
                    file.toString()));
            return read(file);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Reads a sparse file that is not being written. */
    public static EmptyDisk read(Path file) throws IOException {
        List<Extent> extents = new ArrayList<>();
        try (DiskFile map = DiskFile.read(file);
                FileChannel disk = FileChannel.open(file, StandardOpenOption.READ)) {
            for (long from = map.nextData(0); from >= 0; from = map.nextData(from)) {
                long end = map.nextHole(from);
                while (from < end) {
                    ByteBuffer content = ByteBuffer.allocate((int) Math.min(BLOCK, end - from));
                    while (content.hasRemaining() && disk.read(content, from + content.position()) > 0) {
                        // Read until the block is complete.
                    }
                    if (!Arrays.equals(content.array(), ZEROS)) {
                        extents.add(new Extent(from, content.array()));
                    }
                    from += content.capacity();
                }
            }
        }
        return new EmptyDisk(Files.size(file), extents);
    }

    /** Writes the image as a sparse file, replacing any existing file. */
    public void write(Path file) throws IOException {
        Files.deleteIfExists(file);
        try (RandomAccessFile disk = new RandomAccessFile(file.toFile(), "rw")) {
            disk.setLength(bytes);
            for (Extent extent : extents) {
                disk.seek(extent.offset());
                disk.write(extent.content());
            }
        }
    }

    /** Encodes the disk's length, then the offset, length and content of each extent, big-endian. */
    public byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES
                + extents.stream()
                        .mapToInt(extent -> Long.BYTES + Integer.BYTES + extent.content().length)
                        .sum());
        out.putLong(bytes);
        extents.forEach(extent ->
                out.putLong(extent.offset()).putInt(extent.content().length).put(extent.content()));
        return out.array();
    }

    /** @param encoded the output of {@link #encode}, already verified by the caller */
    public static EmptyDisk decode(byte[] encoded) {
        ByteBuffer in = ByteBuffer.wrap(encoded);
        long bytes = in.getLong();
        List<Extent> extents = new ArrayList<>();
        while (in.hasRemaining()) {
            Extent extent = new Extent(in.getLong(), new byte[in.getInt()]);
            in.get(extent.content());
            extents.add(extent);
        }
        return new EmptyDisk(bytes, extents);
    }
}
