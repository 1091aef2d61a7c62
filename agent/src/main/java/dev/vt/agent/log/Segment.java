package dev.vt.agent.log;

import dev.vt.kernel.Json;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * A log segment file and its record framing. The first record is the origin and the others are entries. Sealed segments
 * are compressed with gzip.
 *
 * @param boot the id of the boot that wrote the lines; boot ids sort by time
 * @param firstSeq the sequence number of the first entry
 */
record Segment(Path file, String boot, long firstSeq) implements Comparable<Segment> {
    static final int HEADER = 8;
    static final int MAX_RECORD = 64 << 10;
    private static final String SUFFIX = ".seg";
    /** The suffix of the temporary file during compression. */
    static final String PART = ".part";

    private static final String PACKED = SUFFIX + ".gz";

    static Segment named(Path directory, String boot, long firstSeq) {
        return new Segment(directory.resolve(boot + "-" + String.format("%012d", firstSeq) + SUFFIX), boot, firstSeq);
    }

    /** Lists the segments in order of boot and sequence number, ignoring other files. */
    static List<Segment> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            TreeMap<Segment, Segment> out = new TreeMap<>();
            // After a crash, a segment may exist both compressed and uncompressed.
            files.map(Segment::parse)
                    .flatMap(Optional::stream)
                    .forEach(found -> out.merge(found, found, (one, other) -> one.isPacked() ? other : one));
            return List.copyOf(out.values());
        }
    }

    boolean isPacked() {
        return file.toString().endsWith(PACKED);
    }

    private Path packed() {
        return isPacked() ? file : file.resolveSibling(file.getFileName() + ".gz");
    }

    /** Compresses a sealed segment. Open readers are not affected, and new readers always find one of the two files. */
    void pack() throws IOException {
        Path part = file.resolveSibling(file.getFileName() + PART);
        try (OutputStream out = new FastGzip(Files.newOutputStream(part))) {
            Files.copy(file, out);
        }
        // Retention uses the modification time.
        Files.setLastModifiedTime(part, Files.getLastModifiedTime(file));
        try (FileChannel written = FileChannel.open(part, StandardOpenOption.WRITE)) {
            written.force(true);
        }
        Files.move(part, packed(), StandardCopyOption.ATOMIC_MOVE);
        Files.delete(file);
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
        Files.deleteIfExists(packed());
    }

    /** Returns the size on disk, or 0 if the segment was deleted. */
    long bytes() throws IOException {
        return present().map(PosixFileAttributes::size).orElse(0L);
    }

    /** Returns the time of the last write, or the epoch if the segment was deleted. */
    Instant written() throws IOException {
        return present().map(found -> found.lastModifiedTime().toInstant()).orElse(Instant.EPOCH);
    }

    private Optional<PosixFileAttributes> present() throws IOException {
        for (Path place : List.of(file, packed())) {
            try {
                return Optional.of(Files.readAttributes(place, PosixFileAttributes.class));
            } catch (NoSuchFileException e) {
                // Compressed or deleted since it was listed.
            }
        }
        return Optional.empty();
    }

    /**
     * Gzip at its fastest level, which shrinks a segment to a seventh in about 10 ms. Higher levels gain little on
     * logs.
     */
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, 64 << 10);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    private static Optional<Segment> parse(Path file) {
        String name = file.getFileName().toString().replaceFirst("\\.gz$", "");
        int dash = name.lastIndexOf('-');
        if (dash <= 0 || !name.endsWith(SUFFIX)) {
            return Optional.empty();
        }
        try {
            long seq = Long.parseLong(name.substring(dash + 1, name.length() - SUFFIX.length()));
            return Optional.of(new Segment(file, name.substring(0, dash), seq));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    @Override
    public int compareTo(Segment other) {
        int byBoot = boot.compareTo(other.boot);
        return byBoot != 0 ? byBoot : Long.compare(firstSeq, other.firstSeq);
    }

    /** Adds a framed record to the buffer. */
    static void frame(byte[] payload, ByteArrayOutputStream out) {
        ByteBuffer header = ByteBuffer.allocate(HEADER).putInt(payload.length).putInt(crc(payload));
        out.writeBytes(header.array());
        out.writeBytes(payload);
    }

    static int crc(byte[] payload) {
        CRC32C crc = new CRC32C();
        crc.update(payload, 0, payload.length);
        return (int) crc.getValue();
    }

    /** Returns the origin, or empty if the segment was deleted or its first record is torn. */
    Optional<LogOrigin> origin() throws IOException {
        try (Scanner scanner = scan()) {
            return scanner.next().map(first -> Json.read(first, LogOrigin.class));
        } catch (NoSuchFileException retained) {
            return Optional.empty();
        }
    }

    Scanner scan() throws IOException {
        if (!isPacked()) {
            try {
                return new Scanner(FileChannel.open(file, StandardOpenOption.READ), null);
            } catch (NoSuchFileException e) {
                // Compressed or deleted since it was listed.
                return unpacking();
            }
        }
        return unpacking();
    }

    private Scanner unpacking() throws IOException {
        FileChannel channel = FileChannel.open(packed(), StandardOpenOption.READ);
        try {
            return new Scanner(channel, new GZIPInputStream(Channels.newInputStream(channel), 64 << 10));
        } catch (ZipException | EOFException damaged) {
            return new Scanner(channel, InputStream.nullInputStream());
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Reads the records of a segment in order. Stops before a torn or damaged record, and can be polled again. */
    static final class Scanner implements Closeable {
        private final FileChannel channel;
        /** Null if the file is not compressed. */
        private final @Nullable InputStream unpacked;

        private final ByteBuffer buffer = ByteBuffer.allocate(128 << 10).flip();
        private long bufferAt;

        private Scanner(FileChannel channel, @Nullable InputStream unpacked) {
            this.channel = channel;
            this.unpacked = unpacked;
        }

        /** Returns the offset of the next record. All records before it are complete. */
        long offset() {
            return bufferAt + buffer.position();
        }

        /** Returns the next complete record, or empty at the end or at an unfinished write. */
        Optional<byte[]> next() throws IOException {
            if (!available(HEADER)) {
                return Optional.empty();
            }
            int length = buffer.getInt(buffer.position());
            if (length <= 0 || length > MAX_RECORD || !available(HEADER + length)) {
                return Optional.empty();
            }
            int crc = buffer.getInt(buffer.position() + 4);
            byte[] payload = new byte[length];
            buffer.get(buffer.position() + HEADER, payload);
            if (crc(payload) != crc) {
                // A write may be in progress, so read the file again next time.
                refill();
                return Optional.empty();
            }
            buffer.position(buffer.position() + HEADER + length);
            return Optional.of(payload);
        }

        private boolean available(int bytes) throws IOException {
            if (buffer.remaining() < bytes) {
                refill();
            }
            return buffer.remaining() >= bytes;
        }

        private void refill() throws IOException {
            bufferAt = offset();
            if (unpacked != null) {
                buffer.compact();
                unpack(unpacked);
                buffer.flip();
                return;
            }
            buffer.clear();
            int read = 0;
            while (buffer.hasRemaining() && read >= 0) {
                read = channel.read(buffer, bufferAt + buffer.position());
            }
            buffer.flip();
        }

        /** Fills the buffer. A damaged file ends at the damage. */
        private void unpack(InputStream from) throws IOException {
            try {
                int read = 0;
                while (buffer.hasRemaining() && read >= 0) {
                    read = from.read(buffer.array(), buffer.position(), buffer.remaining());
                    buffer.position(buffer.position() + Math.max(0, read));
                }
            } catch (ZipException | EOFException damaged) {
                // The data before the damage is in the buffer.
                return;
            }
        }

        @Override
        public void close() throws IOException {
            if (unpacked != null) {
                unpacked.close();
            }
            channel.close();
        }
    }
}
