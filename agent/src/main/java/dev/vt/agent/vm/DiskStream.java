package dev.vt.agent.vm;

import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.StagedDevice;
import dev.vt.os.DiskFile;
import dev.vt.runtime.ByteChannelPair;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The wire format for copying a disk to another node: the size; chunks with offset and length, skipping holes; -1; and
 * the SHA-256 of the preceding data. The receiver replies with one byte once the disk is durable. It validates all
 * offsets, because the sender is not trusted.
 */
final class DiskStream {
    private static final int PIECE = 256 << 10;
    private static final long MAX_DISK_BYTES = 64L << 40;
    private static final long END = -1;
    private static final int ACK = 1;

    private DiskStream() {}

    /** Sends a disk and waits for the receiver's acknowledgement. */
    static long send(Path device, ByteChannelPair peer, BooleanSupplier cancelled) throws IOException {
        return send(device, null, peer, cancelled);
    }

    /** @param base a file that the receiver starts from, so that only the chunks that differ from it are sent; null for zeros */
    static long send(Path device, @Nullable Path base, ByteChannelPair peer, BooleanSupplier cancelled)
            throws IOException {
        MessageDigest digest = sha256();
        // Not closed here, because the caller owns the connection.
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(peer.output(), 2 * PIECE));
        try (SparseFile disk = new SparseFile(device);
                SparseFile known = base == null ? null : new SparseFile(base)) {
            long size = disk.size();
            out.writeLong(size);
            digest.update(header(size, 0));
            byte[] piece = new byte[PIECE];
            byte[] before = new byte[PIECE];
            for (long at = nextData(disk, known, 0); at < size; ) {
                requireWanted(cancelled);
                long end = Math.max(disk.nextHole(at), known == null ? at : known.nextHole(at));
                int length = (int) Math.min(PIECE, Math.min(end, size) - at);
                disk.read(at, piece, length);
                if (known != null) {
                    known.read(at, before, length);
                }
                if (known == null || !Arrays.equals(piece, 0, length, before, 0, length)) {
                    out.writeLong(at);
                    out.writeInt(length);
                    out.write(piece, 0, length);
                    digest.update(header(at, length));
                    digest.update(piece, 0, length);
                }
                at = nextData(disk, known, at + length);
            }
            out.writeLong(END);
            out.write(digest.digest());
            out.flush();
            if (peer.input().read() != ACK) {
                throw new IOException("the other node did not acknowledge the disk");
            }
            return size;
        }
    }

    private static long nextData(SparseFile disk, @Nullable SparseFile base, long from) throws IOException {
        return Math.min(disk.nextData(from), base == null ? Long.MAX_VALUE : base.nextData(from));
    }

    /** A file that is read once from start to end, and reads as zeros beyond that. */
    private static final class SparseFile implements AutoCloseable {
        private final RandomAccessFile content;
        private final DiskFile map;
        private final long size;
        private long hole;

        SparseFile(Path file) throws IOException {
            this.size = Files.size(file);
            this.content = new RandomAccessFile(file.toFile(), "r");
            try {
                this.map = DiskFile.read(file);
            } catch (IOException e) {
                content.close();
                throw e;
            }
        }

        long size() {
            return size;
        }

        /** Returns {@link Long#MAX_VALUE} if no data follows. */
        long nextData(long from) throws IOException {
            long found = from < size ? map.nextData(from) : -1;
            return found < 0 ? Long.MAX_VALUE : found;
        }

        long nextHole(long from) throws IOException {
            if (from >= size) {
                return from;
            }
            // The search passes every extent up to the hole, so it is not repeated for each chunk.
            if (from >= hole) {
                hole = map.nextHole(from);
            }
            return hole;
        }

        void read(long at, byte[] into, int length) throws IOException {
            int present = Math.clamp(size - at, 0, length);
            content.seek(at);
            content.readFully(into, 0, present);
            Arrays.fill(into, present, length, (byte) 0);
        }

        @Override
        public void close() throws IOException {
            try (content) {
                map.close();
            }
        }
    }

    /** Receives a disk, replacing any stale one on this node. */
    static long receive(Pool pool, String deviceId, ByteChannelPair peer, BooleanSupplier cancelled)
            throws IOException {
        return receive(size -> pool.stageReplacement(deviceId, size), peer, cancelled);
    }

    /** @param stage creates the file of the announced size that the chunks are written to */
    static long receive(LongFunction<StagedDevice> stage, ByteChannelPair peer, BooleanSupplier cancelled)
            throws IOException {
        MessageDigest digest = sha256();
        DataInputStream in = new DataInputStream(peer.input());
        long size = in.readLong();
        require(size > 0 && size <= MAX_DISK_BYTES, "size out of range");
        digest.update(header(size, 0));
        try (StagedDevice staged = stage.apply(size)) {
            try (RandomAccessFile disk = new RandomAccessFile(staged.path().toFile(), "rw")) {
                byte[] piece = new byte[PIECE];
                for (long at = in.readLong(); at != END; at = in.readLong()) {
                    requireWanted(cancelled);
                    int length = in.readInt();
                    require(at >= 0 && length > 0 && length <= PIECE && at <= size - length, "chunk out of range");
                    in.readFully(piece, 0, length);
                    digest.update(header(at, length));
                    digest.update(piece, 0, length);
                    disk.seek(at);
                    disk.write(piece, 0, length);
                }
            }
            require(
                    MessageDigest.isEqual(in.readNBytes(digest.getDigestLength()), digest.digest()),
                    "checksum mismatch");
            staged.commit();
        }
        peer.output().write(ACK);
        return size;
    }

    private static byte[] header(long at, int length) {
        return ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(at)
                .putInt(length)
                .array();
    }

    private static void require(boolean holds, String what) throws IOException {
        if (!holds) {
            throw new IOException("the other node sent an invalid disk: " + what);
        }
    }

    private static void requireWanted(BooleanSupplier cancelled) throws IOException {
        if (cancelled.getAsBoolean()) {
            throw new IOException("cancelled");
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
