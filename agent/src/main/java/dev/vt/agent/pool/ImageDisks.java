package dev.vt.agent.pool;

import dev.vt.agent.pool.ToolSandbox.Result;
import dev.vt.images.disk.BootRecord;
import dev.vt.images.disk.DiskException;
import dev.vt.images.disk.DiskFormat;
import dev.vt.images.disk.DiskHeader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Extracts the boot disk contained in an image (ADR 146). Images are untrusted, so squashfs-tools-ng and
 * qemu-img run in a sandbox. Thread-safe.
 */
public final class ImageDisks {
    private static final Duration LIST_LIMIT = Duration.ofMinutes(1);
    private static final Duration COPY_LIMIT = Duration.ofHours(2);
    /** A line of {@code rdsquashfs -l}: mode, owner, length, name. */
    private static final Pattern PLAIN_FILE = Pattern.compile("-\\S+ +\\S+ +\\S+ (.+)");

    /** VHDX allocates blocks of up to this size. Other metadata is less than a sixteenth of a disk. */
    private static final long MAX_FIXED_OVERHEAD = 256L << 20;

    private static final int CHUNK = 1 << 16;
    private static final byte[] ZEROS = new byte[CHUNK];

    private final ToolSandbox sandbox = new ToolSandbox();
    private final Pool pool;
    private final QemuImg qemuImg;

    /** @param pool holds a file while it is converted */
    public ImageDisks(Pool pool) {
        this(pool, new QemuImg("qemu-img"));
    }

    ImageDisks(Pool pool, QemuImg qemuImg) {
        this.pool = pool;
        this.qemuImg = qemuImg;
    }

    /**
     * Copies the image's disk, the only file in {@code /disk}, to a zeroed device.
     *
     * @param vmId the VM that owns the device
     * @param image a squashfs file
     * @param maxBytes the size of the device in bytes
     * @param firmware {@code bios} or {@code uefi}
     * @return the size of the disk; if it exceeds the size of the device, the copy is incomplete
     * @throws ToolException if {@code /disk} does not contain exactly one readable file
     * @throws DiskException if that file is not a disk that the firmware can boot
     * @throws PoolException if this node lacks the free space or a required program
     */
    public long copy(String vmId, Path image, Path device, long maxBytes, String firmware) throws InterruptedException {
        try {
            Process process = sandbox.program(image, COPY_LIMIT, List.of("rdsquashfs", "-c", file(image), "/dev/stdin"))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                long bytes = copy(vmId, process, device, maxBytes);
                if (bytes <= maxBytes) {
                    BootRecord.of(head(device)).requireBootsWith(firmware);
                }
                return bytes;
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            throw PoolException.failed("copy a disk out of an image", e);
        }
    }

    static byte[] head(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(DiskHeader.BYTES);
        }
    }

    /** Returns the path of the only file in {@code /disk}. */
    private String file(Path image) throws IOException, InterruptedException {
        Result listed = sandbox.read(image, LIST_LIMIT, List.of("rdsquashfs", "-l", "/disk", "/dev/stdin"));
        List<Matcher> files = listed.output()
                .lines()
                .map(PLAIN_FILE::matcher)
                .filter(Matcher::matches)
                .toList();
        if (listed.status() != 0 || files.size() != 1) {
            throw new ToolException("the image has no disk: it must hold one file in /disk");
        }
        return "/disk/" + files.getFirst().group(1);
    }

    private long copy(String vmId, Process process, Path device, long maxBytes)
            throws IOException, InterruptedException {
        try (InputStream bytes = new BufferedInputStream(process.getInputStream(), CHUNK)) {
            bytes.mark(DiskHeader.BYTES);
            DiskFormat format = DiskHeader.format(bytes.readNBytes(DiskHeader.BYTES));
            bytes.reset();
            if (format == DiskFormat.RAW) {
                return copy(process, bytes, device, maxBytes);
            }
            // The other formats need random access, so extract the file first.
            long room = maxBytes + maxBytes / 16 + MAX_FIXED_OVERHEAD;
            try (StagedDevice packed = pool.stage(vmId + "packed", room)) {
                long length = copy(process, bytes, packed.path(), room);
                if (length > room) {
                    return length;
                }
                try (FileChannel file = FileChannel.open(packed.path(), StandardOpenOption.WRITE)) {
                    file.truncate(length);
                }
                QemuImg.Source source = new QemuImg.Source(packed.path(), format);
                long unpacked = qemuImg.diskBytes(source);
                if (unpacked <= maxBytes) {
                    qemuImg.check(source);
                    qemuImg.toRaw(source, device);
                }
                return unpacked;
            }
        }
    }

    /** @return the total length of the stream, even if it exceeds the limit and was not fully copied */
    private static long copy(Process process, InputStream bytes, Path device, long maxBytes)
            throws IOException, InterruptedException {
        try (FileChannel out = FileChannel.open(device, StandardOpenOption.WRITE)) {
            long at = 0;
            for (byte[] chunk = bytes.readNBytes(CHUNK); chunk.length > 0; chunk = bytes.readNBytes(CHUNK)) {
                if (at + chunk.length > maxBytes) {
                    return at + chunk.length + bytes.transferTo(OutputStream.nullOutputStream());
                }
                if (!Arrays.equals(chunk, 0, chunk.length, ZEROS, 0, chunk.length)) {
                    // Skip zeros to keep the device sparse.
                    ByteBuffer part = ByteBuffer.wrap(chunk);
                    for (long to = at; part.hasRemaining(); ) {
                        to += out.write(part, to);
                    }
                }
                at += chunk.length;
            }
            if (process.waitFor() != 0) {
                throw new ToolException(
                        "the image's disk cannot be read: rdsquashfs exited with status " + process.exitValue());
            }
            return at;
        }
    }

    /**
     * Copies the image's ISO, the only file in {@code /disk}, to an empty file.
     *
     * @throws ToolException if there is no such file, or it is not an ISO
     * @throws PoolException if this node lacks the free space or a required program
     */
    public void copyIso(Path image, Path target) throws InterruptedException {
        try {
            long freeBytes = Files.getFileStore(target).getUsableSpace();
            Process process = sandbox.program(image, COPY_LIMIT, List.of("rdsquashfs", "-c", file(image), "/dev/stdin"))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (InputStream bytes = new BufferedInputStream(process.getInputStream(), CHUNK);
                    RandomAccessFile file = new RandomAccessFile(target.toFile(), "rw")) {
                bytes.mark(DiskHeader.BYTES);
                if (!DiskHeader.isIso(bytes.readNBytes(DiskHeader.BYTES))) {
                    throw new ToolException("the file in the ISO's image is neither ISO 9660 nor UDF");
                }
                bytes.reset();
                long length = copy(process, bytes, target, freeBytes);
                if (length > freeBytes) {
                    throw new PoolException(PoolException.Problem.POOL_LOW_SPACE, "no free space for the ISO");
                }
                file.setLength(length);
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            throw PoolException.failed("copy an ISO out of an image", e);
        }
    }
}
